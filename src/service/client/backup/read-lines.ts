import type { FileHandle } from "node:fs/promises";
import { type PieceDecoder, pieceDecoder } from "../../../model/plain/text-encoding.ts";
import { BackupError } from "./backup-error.ts";

const readBytes = 1024 * 1024;
/** Exceeds the size of the largest command as JSON, even if each byte takes six characters. */
const lineLengthMax = 32 * 1024 * 1024;

const withContent = (lines: readonly string[]): readonly string[] =>
  lines.map((line) => line.trim()).filter((line) => line !== "");

const decoderFor = (path: string): PieceDecoder => {
  const decode = pieceDecoder();
  return (piece, isLast) => {
    try {
      return decode(piece, isLast);
    } catch (thrown) {
      throw new BackupError(
        `${path} is not a backup, or is damaged: ${(thrown as Error).message}. For a snapshot, use \`quorate snapshot restore\``,
      );
    }
  };
};

/**
 * Yields the lines of a file in batches. It undoes the changes that editors, shells and Git may make: line ends, blank
 * lines, white space around a line, a byte order mark. Holds the longest line and one chunk in memory.
 */
export async function* readLines(path: string, file: FileHandle): AsyncGenerator<readonly string[], void> {
  const buffer = Buffer.allocUnsafe(readBytes);
  const decode = decoderFor(path);
  let begun = "";
  for (let at = 0; ;) {
    const { bytesRead } = await file.read(buffer, 0, readBytes, at);
    at += bytesRead;
    const lines = decode(buffer.subarray(0, bytesRead), bytesRead === 0).split(/[\r\n]/);
    lines[0] = begun + lines[0];
    begun = lines.pop()!;
    if (begun.length > lineLengthMax)
      throw new BackupError(`${path} is not a backup: a line has over ${lineLengthMax} characters`);
    yield withContent(lines);
    if (bytesRead === 0) break;
  }
  yield withContent([begun]);
}
