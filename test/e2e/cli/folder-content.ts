import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** The text of each file below a folder, by its relative path with slashes. */
export const contentOf = (folder: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(folder, name)).isFile())
      .sort()
      .map((name) => [name.replaceAll("\\", "/"), readFileSync(join(folder, name), "utf8")]),
  );

/** The files below a folder that are new, or differ from `before`. */
export const changedSince = (before: Readonly<Record<string, string>>, folder: string): readonly string[] =>
  Object.entries(contentOf(folder)).flatMap(([name, text]) => (before[name] === text ? [] : name));
