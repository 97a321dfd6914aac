import { copyFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { findHandIn } from "../../src/cli/commands/learn/exercise/find-hand-in.ts";
import { handInBundle } from "../../src/cli/commands/learn/studio/hand-in-bundle.ts";
import { closedRealm } from "../../src/course/hand-ins/closed-realm.ts";
import { compileHandIn } from "../../src/course/hand-ins/compile-hand-in.ts";
import { loadHandIn } from "../../src/course/hand-ins/load-hand-in.ts";
import { stackOf } from "../../src/course/lab/exercises/hand-in.ts";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import { idleHandIn } from "../../src/course/lab/exercises/own-exercise.ts";
import { withoutVariables } from "../../src/course/lab/exercises/without-variables.ts";
import { defineExercise } from "../../src/course/textbook/exercise-definition.setup.ts";
import { blueprintOf } from "../../src/model/index.ts";
import { scenarioOfHandIn } from "../../src/studio/engine/exercises.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { writeFiles, writeHandIn } from "./cases.ts";

const top = scratchFolder();
afterAll(() => rmSync(top, { recursive: true }));

const raft = findExercise("raft")!;
const layer = stackOf(idleHandIn(raft), "protocol");
const supplying = defineExercise({ ...raft, mayImport: { "course/layer": { layer } } });

const stating = (name: string): string => `export const exercise = "${name}";`;
const aStack = 'import { network } from "quorate";\r\nexport const protocol = network();\r\n';
const from = (specifier: string): string => `export { protocol } from "${specifier}";`;

let folders = 0;

/** Writes a hand-in for Raft into a new folder, and returns its path. `code` begins in line 2. */
const write = (code: string, others: { readonly [name: string]: string | Buffer } = {}): string => {
  const folder = join(top, `student-${folders++}`);
  mkdirSync(join(folder, "lib"), { recursive: true });
  for (const [name, text] of Object.entries(others)) writeFileSync(join(folder, name), text);
  return writeHandIn(folder, "main.ts", `${stating("raft")}\n${code}`);
};

const load = (path: string, exercise = raft) => loadHandIn(exercise, path, undefined);

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");

it.each([
  ["its ending", "./a.ts", { "a.ts": aStack }],
  ["no ending", "./a.b", { "a.b.js": aStack }],
  ["the ending of its compiled form", "./a.js", { "a.ts": aStack }],
  ["a byte order mark", "./a", { "a.ts": `\ufeff${aStack}` }],
  ["UTF-16", "./a", { "a.ts": utf16(aStack) }],
  ["an import from the folder above it", "./lib/b", { "a.ts": aStack, "lib/b.ts": from("../a") }],
  ["an import of the hand-in", "./a", { "a.ts": `import "./main";${aStack}` }],
  ["another exercise", "./a", { "a.ts": `${stating("paxos")}${aStack}` }],
])("compiles the import of a file with %s", async (_, specifier, others) => {
  const { parts } = await load(write(from(specifier), others));
  expect([...parts.files.keys()]).toEqual(["main.ts", ...Object.keys(others)]);
});

const chain = Object.fromEntries(
  Array.from({ length: 32 }, (_, at) => [`${at}.ts`, from(`./${Math.min(at + 1, 31)}`)]),
);
const padding = `//${"x".repeat(600_000)}\n`;

it.each([
  ["an absent file", "./a", {}, /"\.\/a", but the folder of main\.ts has no such .* \(main\.ts:2\)/],
  ["a file above its folder", "./lib/../../outside.ts", {}, /outside the folder of main\.ts/],
  ["an absolute path", join(top, "outside.ts").replaceAll("\\", "/"), {}, /imports only its own files/],
  ["a file that is not source code", "./a.json", { "a.json": "{}" }, /no such \.ts or \.js file/],
  ["a solution of the same exercise", "./bob", { "bob.ts": stating("raft") + aStack }, /itself a hand-in for raft/],
  ["the lab's Raft, through another file", "./a", { "a.ts": from("quorate/lab-raft") }, /lab-raft", but .*\(a\.ts:1\)/],
  ["33 files", "./0", chain, /more than 32 files/],
  ["a large file", "./a", { "a.ts": padding + padding }, /"\.\/a", which cannot be read: it is larger than 1 MB/],
  ["large files", "./a", { "a.ts": padding + from("./b"), "b.ts": padding + aStack }, /more than 1 MB together/],
  ["a syntax error", "./lib/a", { "lib/a.ts": `${aStack}let x = ;` }, /\(lib\/a\.ts:3\)/],
  ["a file that throws", "./é 1%", { "é 1%.ts": `${aStack}process.exit();` }, /not defined \(é 1%\.ts:3\)/],
  ["a computed path", "./a", { "a.ts": `${aStack}require("./lib/" + Math.PI);`, "lib/b.ts": "" }, /computed path/],
])("refuses the import of %s", async (_, specifier, others, message) => {
  writeHandIn(top, "outside.ts", aStack);
  await expect(load(write(from(specifier), others))).rejects.toThrow(message);
});

it("compiles 32 files, a link within the folder, and an import of types, which is not a part", async () => {
  const { "31.ts": _, ...others } = chain;
  expect((await load(write(from("./0"), { ...others, "30.ts": aStack }))).parts.files.size).toBe(32);
  const path = write(`import type { T } from "./types.ts"; ${from("./link/a.ts")}`, {
    "lib/a.ts": aStack,
    "types.ts": "",
  });
  symlinkSync(join(path, "../lib"), join(path, "../link"), "junction");
  expect([...(await load(path)).parts.files.keys()]).toEqual(["main.ts", "link/a.ts"]);
});

it("refuses a link to a folder whose name begins like its own", async () => {
  const path = write(from("./link/a.ts"));
  const other = `${join(path, "..")}-other`;
  writeHandIn(other, "a.ts", aStack);
  symlinkSync(other, join(path, "../link"), "junction");
  await expect(load(path)).rejects.toThrow("has no such");
});

it("hashes the text of every file, however it was saved", async () => {
  const hashOf = async (text: string | Buffer) => (await load(write(from("./a"), { "a.ts": text }))).hash;
  const hash = await hashOf(aStack);
  expect(await hashOf(utf16(aStack.replaceAll("\r", "")))).toBe(hash);
  expect(await hashOf(`${aStack};`)).not.toBe(hash);
});

it("gives a renamed hand-in the same hash", async () => {
  const path = write(aStack);
  const renamed = join(path, "../renamed.ts");
  copyFileSync(path, renamed);
  expect((await load(renamed)).hash).toBe((await load(path)).hash);
});

it("gives the studio the same hash, and every file to watch", async () => {
  const path = write(from("./lib/a"), { "lib/a.ts": aStack });
  const expected = { hash: (await load(path)).hash, inputs: [path, join(path, "../lib/a.ts")] };
  expect(await handInBundle(path, raft)).toMatchObject(expected);
});

const onLayer = (code: string): string =>
  write(`import { many } from "quorate"; import * as all from "course/layer"; import { layer } from "course/layer";
    ${code}; export const protocol = many(layer);`);

it("runs a supplied stack as it is", async () => {
  const { evaluate, supplied } = await compileHandIn(onLayer(""), supplying, closedRealm());
  const blueprint = blueprintOf(withoutVariables(() => stackOf(evaluate(), "protocol")));
  expect(blueprint.kind === "many" && blueprint.template).toBe(layer);
  expect(supplied).toEqual(["course/layer"]);
});

it.each([
  ["storing data on a supplied stack", "layer.cell = 1", /not extensible/],
  ["storing data on a supplied module", 'require("course/layer").cell = 1', /not extensible|trap/],
  ["changing a supplied handler", "layer.module.upon.request = {}", /undefined/],
  [
    "using what a supplied module lacks",
    'require("course/layer").other()',
    /"other" of course\/layer, but .* only layer/,
  ],
])("keeps a hand-in from %s", async (_, code, message) => {
  await expect(load(onLayer(code), supplying)).rejects.toThrow(message);
});

it("keeps a hand-in from using a supplied stack that its grade would not mention", async () => {
  const hidden = write('export const protocol = require(["course", "layer"].join("/")).layer;');
  await expect(load(hidden, supplying)).rejects.toThrow('it imports "course/layer", but');
});

it("keeps a hand-in from doing that in the studio, too", async () => {
  const { code } = await handInBundle(
    write('export const protocol = require(["quorate", "lab-raft"].join("/")).protocol;'),
    raft,
  );
  const handIn = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  const exercise = { ...raft, mayImport: { "quorate/lab-raft": { protocol: layer } } };
  expect(() => scenarioOfHandIn("raft", { ...handIn, exercise })).toThrow('it imports "quorate/lab-raft", but');
});

it.each([{ quorate: { layer } }, { "./layer.ts": { layer } }, { layer: { cell: [] } }])(
  "refuses the mayImport %#",
  (mayImport) => {
    expect(() => defineExercise({ ...raft, mayImport } as never)).toThrow("mayImport must be");
  },
);

const chosenIn = async (files: { readonly [name: string]: string }, wanted?: string): Promise<string> => {
  const folder = join(top, `student-${folders++}`);
  writeFiles(folder, Object.entries(files));
  const entry = await findHandIn(folder, findExercise(wanted));
  return entry.kind === "hand-in" ? entry.exercise.name : entry.refusal.summary;
};

it("takes a folder's hand-in for the given exercise, or else the one that no other imports", async () => {
  const files = { "a.ts": stating("raft") + aStack, "b.ts": stating("paxos") + from("./a.ts") };
  expect(await chosenIn(files, "raft")).toBe("raft");
  expect(await chosenIn(files)).toBe("paxos");
  expect(await chosenIn({ ...files, "a.ts": `${stating("raft")} let x = ;` })).toBe("paxos");
  const commented = `${stating("paxos")}\n// ${from("./a.ts")}`;
  expect(await chosenIn({ ...files, "b.ts": commented })).toMatch(/has 2 hand-ins .* add --exercise NAME/);
});

it("takes no copy of the teacher's file for a hand-in", async () => {
  expect(await chosenIn({ "a.ts": stating("raft"), "own.ts": `defineExercise(\n${stating("raft")}` })).toBe("raft");
});

it("fails a file of more than 1 MB", async () => {
  const refusal = { outcome: "violated", summary: expect.stringContaining("larger than 1 MB") };
  expect(await findHandIn(write(padding + padding), raft)).toMatchObject({ refusal });
});

it("does not take equal hand-ins for copies if they import different files", async () => {
  const folder = join(top, "versions");
  const version = (name: string, text: string) =>
    writeFiles(join(folder, name), Object.entries({ "main.ts": stating("raft") + from("./a.ts"), "a.ts": text }));
  for (const name of ["new", "old"]) version(name, aStack);
  expect((await findHandIn(folder, raft)).kind).toBe("hand-in");
  version("old", `${aStack};`);
  expect((await findHandIn(folder, raft)).kind).toBe("refused");
});
