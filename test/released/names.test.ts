import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { afterAll, expect, it } from "vitest";
import { programFor } from "../../dist/cli/command-line.js";
import { previousRelease, releasedLines } from "./release.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "quorate-names-"));
afterAll(() => rmSync(folder, { recursive: true }));

const program = await programFor(["completion"], () => undefined);

/** Each line is an entry and a name, as in `quorate type Module`. */
const imports = releasedLines(previousRelease, "imports.txt").map((line) => {
  const [entry, ...words] = line.split(" ");
  return { entry: entry!, name: words.join(" ") };
});

it("each value that the previous release's manual imports is exported", async () => {
  for (const { entry, name } of imports.filter(({ name }) => !name.startsWith("type ")))
    expect(await import(entry), entry).toHaveProperty(name);
});

it("each name that the previous release's manual imports compiles in a user's program", () => {
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(root, join(folder, "node_modules", "quorate"));
  writeFileSync(join(folder, "package.json"), `{ "type": "module" }`);
  const lines = imports.map(({ entry, name }, at) => `export { ${name} as name${at} } from "${entry}";\n`);
  writeFileSync(join(folder, "imports.ts"), lines.join(""));
  const tsc = join(root, "node_modules/@typescript/native/bin/tsc");
  const options = "--noEmit --strict --module nodenext --target es2023 --skipLibCheck --isolatedModules --types node";
  const args = [tsc, ...options.split(" "), "--typeRoots", join(root, "node_modules/@types"), "imports.ts"];
  expect(spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" })).toMatchObject({ status: 0, stdout: "" });
});

/** Finds a subcommand by its path of names or aliases. */
const commandOf = (words: readonly string[]): Command | undefined =>
  words.reduce<Command | undefined>(
    (command, word) => command?.commands.find((one) => one.name() === word || one.aliases().includes(word)),
    program,
  );

it("every command has each option that the previous release's help listed", () => {
  const options = releasedLines(previousRelease, "options.txt");
  expect(options.length).toBeGreaterThan(100);
  const missing = options.filter((line) => {
    const words = line.split(" ");
    const option = words.pop();
    const command = commandOf(words);
    return option === "--help"
      ? command === undefined
      : !command?.options.some(({ long, short }) => long === option || short === option);
  });
  expect(missing).toEqual([]);
});
