import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

const root = new URL("../../", import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), "utf8");
const paths = ["src", "test", "scripts/build"].flatMap((folder) =>
  readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" }).map(
    (path) => `/${folder}/${path.replaceAll("\\", "/")}`,
  ),
);

const foldersIn = (path: string): readonly string[] =>
  readdirSync(new URL(path, root), { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

const groups = foldersIn("src");

/** The names in the first column of a page's tables. */
const rowsOf = (page: string): readonly string[] => [...page.matchAll(/^\| \[?`([\w-]+)`/gm)].map(([, name]) => name!);

describe("the maps of the sources", () => {
  it.each(["ARCHITECTURE.md", ...groups.map((group) => `src/${group}/README.md`)])(
    "%s names only files and folders that exist",
    (page) => {
      const named = [...read(page).matchAll(/`(\w[\w/.-]*\.tsx?|\w[\w-]*\/[\w/-]+)`/g)].map(([, name]) => name!);
      // Entries of the package and ids of scenarios look like paths.
      const isOther = (name: string): boolean => /^quorate\/|^service\/requests$/.test(name);
      expect(named.filter((name) => !isOther(name) && !paths.some((path) => path.endsWith(`/${name}`)))).toEqual([]);
    },
  );

  it("ARCHITECTURE.md has a row for each group of src", () =>
    expect(rowsOf(read("ARCHITECTURE.md")).toSorted()).toEqual(groups.toSorted()));

  it.each(groups)("the README of %s has a row for each of its folders", (group) =>
    expect(rowsOf(read(`src/${group}/README.md`))).toEqual(expect.arrayContaining([...foldersIn(`src/${group}`)])),
  );
});
