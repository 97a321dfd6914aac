import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { relative } from "node:path";

/** A source file, without what differs between checkouts of the same code. */
export interface Source {
  readonly name: string;
  readonly text: string;
}

/**
 * The name of a source: its path relative to `folder`, or for a package to node_modules, whose layout depends on the
 * package manager.
 */
export const sourceName = (folder: string, path: string): string =>
  relative(folder, path).replaceAll("\\", "/").split("node_modules/").at(-1)!;

/** Reads a source. */
export const readSource = (folder: string, path: string): Source => ({
  name: sourceName(folder, path),
  text: readFileSync(path, "utf8")
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n"),
});

/** Twelve hexadecimal digits, the same on every machine. */
export const sourceHash = (sources: readonly Source[]): string => {
  const hash = createHash("sha256");
  for (const { name, text } of sources) hash.update(`${name}\n`).update(text);
  return hash.digest("hex").slice(0, 12);
};
