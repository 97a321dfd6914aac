import { strFromU8, unzipSync } from "fflate";
import { expect, it } from "vitest";
import { storageOf } from "../../course/test-support/storage.ts";
import type { Files } from "./assignment.ts";
import { FileSet } from "./file-set.ts";
import { packed } from "./hand-in-files.ts";
import { SavedWork } from "./saved-work.ts";

const starter = 'export const exercise = "key-value";\n';
const assignment = { name: "key-value", starter, roles: ["protocol"], mayImport: [] };
const solved = `${starter}// größer\n`;

const fileSetOf = (saved: Files = {}): FileSet => {
  const storage = storageOf();
  const work = new SavedWork(() => storage);
  for (const [name, text] of Object.entries(saved)) work.write(name, text);
  return new FileSet(assignment, work);
};

it("the tabs and the download have the files that the hand-in imports, and no others", async () => {
  const main =
    'const url = "http://x"; import { a } from "./raft.js";\n// import "./old.ts";\n/*\nimport "./old.ts" */ {{';
  const imported = { "key-value.ts": main, "raft.ts": 'import type { B } from "./lib/ö";', "lib/ö.ts": "// ö" };
  const files = fileSetOf({ ...imported, "old.ts": "" });
  expect(files.tabs.value).toEqual(Object.keys(imported));
  const zip = packed(assignment, files.texts.value);
  const entries = Object.entries(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  expect(zip.name).toBe("key-value.zip");
  expect(entries.map(([path, bytes]) => [path, strFromU8(bytes)])).toEqual(
    Object.entries(imported).map(([name, text]) => [`key-value/${name}`, text]),
  );
});

it("a downloaded archive opens in another browser", async () => {
  const handIn = { "key-value.ts": `${solved}import "./lib/ö.ts";`, "lib/ö.ts": "// ö" };
  const files = fileSetOf();
  await files.open([packed(assignment, handIn)]);
  expect(files.texts.value).toEqual(handIn);
});

const windows = solved.replaceAll("\n", "\r\n");

it.each([
  ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${windows}`)],
  ["UTF-16", Buffer.from(`\ufeff${windows}`, "utf16le")],
  ["big-endian UTF-16", Buffer.from(`\ufeff${windows}`, "utf16le").swap16()],
])("a hand-in in %s becomes the exercise's file, whatever its name", async (_encoding, bytes) => {
  const files = fileSetOf();
  await files.open([new File([bytes], "Ada's answer (2).txt")]);
  expect(files.texts.value).toEqual({ "key-value.ts": solved });
});

it("another file keeps its name, or takes that of its exercise", async () => {
  const files = fileSetOf();
  const raft = 'export const exercise = "raft";';
  await files.open([new File([raft], "my-raft.ts"), new File([raft], "raft (1).ts")]);
  expect(files.tabs.value).toEqual(["key-value.ts", "my-raft.ts", "raft.ts"]);
});

it.each([
  ["is larger than 1 MB", new File(["x".repeat(1_000_001)], "huge.ts")],
  ["is not a text file", new File([new Uint8Array([1, 2, 3])], "picture.ts")],
  ["is damaged", new File(["PK"], "key-value.zip")],
  ["key-value.zip is larger", packed(assignment, { "key-value.ts": 'import "./a.ts"', "a.ts": " ".repeat(2e6) })],
  ["is not a hand-in", new File(["# The task"], "key-value.md")],
  ["helpers.js is not a hand-in", new File([""], "helpers.js")],
  ["would both become key-value.ts", new File([starter], "second.ts")],
])("no file is opened if one %s", async (reason, file) => {
  const files = fileSetOf();
  await files.open([new File([solved], "first.ts"), file]);
  expect(files.refusal.value).toContain(reason);
  expect(files.texts.value).toEqual({ "key-value.ts": starter });
});

const saved = { "key-value.ts": solved, "raft.ts": "mine" };

it.each<[string, (files: FileSet) => unknown, Files]>([
  ["opening", (files) => files.open([new File(["new"], "raft.ts")]), { ...saved, "raft.ts": "new" }],
  ["starting again", (files) => files.reset(), { ...saved, "key-value.ts": starter }],
  ["removing", (files) => files.remove("raft.ts"), { "key-value.ts": solved }],
])("%s loses text only after a yes", async (_action, act, after) => {
  const files = fileSetOf(saved);
  for (const isYes of [false, true]) {
    await act(files);
    expect(files.texts.value).toEqual(saved);
    files.answer(isYes);
  }
  expect(files.texts.value).toEqual(after);
});

it("a new file never replaces one, and needs a name that can be imported", () => {
  const files = fileSetOf(saved);
  expect(["raft", " ./notes.ts ", "../up", "a b", ""].map((name) => files.add(name))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
  expect([files.texts.value, files.shown.value]).toEqual([{ ...saved, "notes.ts": "" }, "notes.ts"]);
});
