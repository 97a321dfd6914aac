// A replay string is `q1:`, bytes in base64url, and a checksum. A compressed link is `z1:`, the same bytes deflated,
// and the same checksum.

const plainLengthMax = 240;
const sumLength = 4;
/** Limits decompression, since a short link could inflate to gigabytes. */
const bytesMax = 1_000_000;

const converted = async (
  text: string,
  prefix: string,
  stream: CompressionStream | DecompressionStream,
): Promise<string> => {
  const bytes = Uint8Array.fromBase64(text.slice(prefix.length, -sumLength), { alphabet: "base64url" });
  const chunks = new Blob([bytes]).stream().pipeThrough(stream).getReader();
  const result: number[] = [];
  for (let chunk = await chunks.read(); !chunk.done; chunk = await chunks.read()) {
    for (const byte of chunk.value) result.push(byte);
    if (result.length > bytesMax) throw new Error("The run is too large for a link.");
  }
  const body = Uint8Array.from(result).toBase64({ alphabet: "base64url", omitPadding: true });
  return prefix + body + text.slice(-sumLength);
};

/** The part of the address for a replay string: compressed, if it is long and that helps. */
export const linkOf = async (replay: string): Promise<string> => {
  if (replay.length <= plainLengthMax) return replay;
  const link = await converted(replay, "z1:", new CompressionStream("deflate-raw"));
  return link.length < replay.length ? link : replay;
};

/** The replay string of a link. */
export const replayOf = async (link: string): Promise<string> => {
  if (!link.startsWith("z1:")) return link;
  return converted(link, "q1:", new DecompressionStream("deflate-raw")).catch(() => {
    throw new Error("This link is damaged or truncated. Copy all of it.");
  });
};
