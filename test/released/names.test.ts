import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { afterAll, describe, expect, it } from "vitest";
import { programFor } from "../../dist/cli/command-line.js";
import { releasedJson, releasedLines, releasesWith } from "./release.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "quorate-names-"));
afterAll(() => rmSync(folder, { recursive: true }));

interface Exports {
  readonly values: readonly string[];
  readonly types: readonly string[];
}
const entries: readonly [entry: string, exports: Exports][] = releasesWith("exports.json").flatMap((release) =>
  Object.entries<Exports>(releasedJson(release, "exports.json")),
);

const program = await programFor(["completion"], () => undefined);

describe("the exports of the released entries", () => {
  it.each(entries)("%s still exports every released value", async (entry, { values }) => {
    const exported = Object.keys(await import(entry));
    expect(values.filter((name) => !exported.includes(name))).toEqual([]);
  });

  it("each name compiles in a user's program, as a type and as a value", () => {
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(root, join(folder, "node_modules", "quorate"));
    writeFileSync(join(folder, "package.json"), `{ "type": "module" }`);
    const files = entries.map(([entry, { values, types }], at) => {
      const name = `entry-${at}.ts`;
      writeFileSync(
        join(folder, name),
        `export { ${values} } from "${entry}";\nexport type { ${types} } from "${entry}";\n`,
      );
      return name;
    });
    const tsc = join(root, "node_modules/@typescript/native/bin/tsc");
    const options = "--noEmit --strict --module nodenext --target es2023 --skipLibCheck --isolatedModules --types node";
    const typeRoots = join(root, "node_modules/@types");
    const { stdout } = spawnSync(process.execPath, [tsc, ...options.split(" "), "--typeRoots", typeRoots, ...files], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(stdout).toBe("");
  });
});

/** Finds a subcommand by its path of names or aliases. */
const commandOf = (words: readonly string[]): Command | undefined =>
  words.reduce<Command | undefined>(
    (command, word) => command?.commands.find((one) => one.name() === word || one.aliases().includes(word)),
    program,
  );

it("a name that moved to another entry stays as a deprecated export that names the new entry", () => {
  const typings = readFileSync(join(root, "dist", "entries", "quorate.d.ts"), "utf8");
  expect(typings).toContain("/** @deprecated Import it from `quorate/model`. */ OutputGate,");
  expect(typings).toMatch(/[,{] stack,/);
});

describe("the replacement that a deprecation notice names exists", () => {
  const typings = entries.map(([entry]) => entry.replace(/^quorate\/?/, "") || "quorate");
  const notices = typings.flatMap((name) => {
    const text = readFileSync(join(root, "dist", "entries", `${name}.d.ts`), "utf8");
    return text.slice(text.lastIndexOf("export {")).match(/@deprecated .*?(?= \*\/)/g) ?? [];
  });
  it.each([...new Set(notices)])("the replacement named in this deprecation notice exists: %s", async (notice) => {
    const [, entry = ""] = / from `(quorate\/\w+)`\.$/.exec(notice) ?? [];
    const names = notice.match(/(?<=`)\w+(?=`)/g) ?? [];
    expect(Object.keys(await import(entry))).toEqual(expect.arrayContaining(names));
  });
});

it("every released command has every option that it had", () => {
  const options = releasesWith("options.txt").flatMap((release) => releasedLines(release, "options.txt"));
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
