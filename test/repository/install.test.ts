import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { filesBelow } from "../../scripts/build/files-below.mjs";
import { checkingPackages } from "../../scripts/build/install.mjs";

const isBuilt = (file: string): boolean =>
  /\.(tsx?|mjs)$/.test(file) && !/\.test(-d)?\.ts$|\/test-support\//.test(file);

const importsOf = (files: readonly string[]): readonly string[] =>
  files.flatMap(
    (file) => readFileSync(file, "utf8").match(/(?<=^(?:import|export|\}) (?:.* )?")(@[^/"]+\/)?[^./"]+/gm) ?? [],
  );

it("the sources and the build import no package that a first `npm start` leaves out", () => {
  const imported = importsOf(["src", "scripts/build"].flatMap(filesBelow).filter(isBuilt));
  expect(imported).toEqual(expect.arrayContaining(["rolldown", "@preact/signals"]));
  expect(checkingPackages.filter((name) => imported.includes(name))).toEqual([]);
});
