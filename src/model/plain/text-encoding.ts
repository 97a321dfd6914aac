// Turns the bytes of a user's file into text. It follows a byte order mark, and guesses nothing.

declare const TextDecoder: new (
  label: string,
  options: { readonly fatal?: boolean; readonly ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string };
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** Its message has the cause and the remedy, and continues "FILE cannot be read: ". */
export class TextEncodingError extends Error {
  override readonly name: string = "TextEncodingError";
  readonly code: "TEXT_ENCODING" = "TEXT_ENCODING";

  constructor(cause: string) {
    super(`${cause}. Save it with the encoding UTF-8`);
  }
}

const markedEncoding = ([first, second, third]: Uint8Array): string | undefined => {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return first === 0xef && second === 0xbb && third === 0xbf ? "utf-8" : undefined;
};

/** The position of the first byte that is not UTF-8, from 1 as in editors. */
const placeOfInvalid = (bytes: Uint8Array): string => {
  const mended = new TextEncoder().encode(new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes));
  const offset = mended.findIndex((byte, at) => byte !== bytes[at]);
  const before = new TextDecoder("utf-8", {}).decode(bytes.subarray(0, offset), { stream: true });
  const lines = before.split(/\r\n|\r|\n/);
  return `line ${lines.length}, column ${lines.at(-1)!.length + 1}`;
};

/** Decodes the pieces of one file, in their order. */
export type PieceDecoder = (piece: Uint8Array, isLast: boolean) => string;

/**
 * A decoder for a file that is read in pieces. The first piece must have the whole byte order mark. A file without a
 * mark is in the `named` encoding, or else in UTF-8.
 *
 * The decoder throws a `TextEncodingError`, or a `RangeError` for an unknown name.
 */
export const pieceDecoder = (named?: string): PieceDecoder => {
  let encoding = "";
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  return (piece, isLast) => {
    const isWhole = decoder === undefined && isLast;
    encoding ||= markedEncoding(piece) ?? named ?? "utf-8";
    decoder ??= new TextDecoder(encoding, { fatal: true });
    let text: string;
    try {
      text = decoder.decode(piece, { stream: !isLast });
    } catch (thrown) {
      if ((thrown as Error).name !== "TypeError") throw thrown;
      const place = isWhole && encoding === "utf-8" ? ` (${placeOfInvalid(piece)})` : "";
      throw new TextEncodingError(`it is not valid ${encoding.toUpperCase()}${place}`);
    }
    // ASCII in UTF-16 is valid UTF-8 too.
    if (named === undefined && text.includes("\0"))
      throw new TextEncodingError("it has NUL characters, so it is binary, or UTF-16 without a byte order mark");
    return text;
  };
};

/** The text of a whole file, without its byte order mark. See `pieceDecoder`. */
export const decodeText = (bytes: Uint8Array, named?: string): string => pieceDecoder(named)(bytes, true);
