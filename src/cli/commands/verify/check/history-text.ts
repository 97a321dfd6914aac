import { constants } from "node:buffer";
import { gunzipSync } from "node:zlib";
import { decodeText, TextEncodingError } from "../../../../model/plain/text-encoding.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";

/** Magic numbers of unsupported files, with a remedy. */
const otherFiles: readonly (readonly [start: string, what: string, remedy: string])[] = [
  ["28b52ffd", "compressed with zstd", "decompress it first with `zstd -d`"],
  ["fd377a585a00", "compressed with xz", "decompress it first with `unxz`"],
  ["425a68", "compressed with bzip2", "decompress it first with `bunzip2`"],
  ["504b0304", "a zip archive", "unpack it first"],
];

const unzipped = (path: string, bytes: Buffer): Buffer => {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  try {
    return gunzipSync(bytes);
  } catch (thrown) {
    const { code = "", message } = thrown as NodeJS.ErrnoException;
    if (code === "ERR_BUFFER_TOO_LARGE") throw thrown;
    const reason = code === "Z_BUF_ERROR" ? "it is truncated" : message;
    throw usage(`${path} cannot be decompressed, ${reason}: give a complete .gz file, or the history itself.`);
  }
};

const decoded = (path: string, bytes: Buffer, encoding: string | undefined): string => {
  if (bytes.length > constants.MAX_STRING_LENGTH) throw Object.assign(new Error(), { code: "ERR_STRING_TOO_LONG" });
  try {
    return decodeText(bytes, encoding);
  } catch (thrown) {
    if (thrown instanceof TextEncodingError)
      throw usage(
        `${path} cannot be read: ${thrown.message}, or name its encoding with --encoding, such as windows-1252 or utf-16le.`,
      );
    if (!(thrown instanceof RangeError)) throw thrown;
    throw usage(`there is no encoding "${encoding}": --encoding takes names such as windows-1252 or shift_jis.`);
  }
};

/** Decompresses and decodes a history file. `encoding` is the value of `--encoding`. */
export const historyText = (path: string, file: Buffer, encoding?: string): string => {
  const other = otherFiles.find(([start]) => file.toString("hex", 0, start.length / 2) === start);
  if (other !== undefined) throw usage(`${path} is ${other[1]}: ${other[2]}.`);
  return decoded(path, unzipped(path, file), encoding);
};
