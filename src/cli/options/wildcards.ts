import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const namesIn = (folder: string): readonly string[] => {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
};

const matchesOf = (pattern: string): readonly string[] => {
  if (existsSync(pattern)) return [pattern];
  if (!/[*?]/.test(pattern) || dirname(pattern) === pattern) return [];
  const source = basename(pattern)
    .replaceAll(/[^*?]+/g, (literal) => RegExp.escape(literal))
    .replaceAll("?", ".")
    .replaceAll(/\*+/g, ".*");
  const name = new RegExp(`^${source}$`, process.platform === "win32" ? "i" : "");
  return matchesOf(dirname(pattern)).flatMap((folder) =>
    namesIn(folder)
      .filter((each) => name.test(each))
      .map((each) => join(folder, each)),
  );
};

/** Expands `*` and `?`, which the shells of Windows leave to the program. An argument that matches no file stays. */
export const expandWildcards = (patterns: readonly string[]): readonly string[] =>
  patterns.flatMap((pattern) => {
    const matches = matchesOf(pattern);
    return matches.length > 0 ? matches : [pattern];
  });
