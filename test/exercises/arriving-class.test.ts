// A class's files, as platforms, browsers and repositories deliver them.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { strToU8, zipSync } from "fflate";
import { afterAll, expect, it } from "vitest";
import { findHandIns } from "../../src/cli/commands/learn/exercise/find-hand-in.ts";
import { importsText } from "../../src/course/grading/grade.ts";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import { scratchFolder } from "../e2e/cli/command.ts";

const top = scratchFolder();
afterAll(() => rmSync(top, { recursive: true }));
let classes = 0;

type Files = { readonly [path: string]: string | Uint8Array };

const raft = (mark: string) => `export const exercise = "raft";\nexport const protocol = "${mark}";`;
const service = (from = "./raft.ts") =>
  `export const exercise = "key-value";\nexport { protocol as client, protocol as server } from "${from}";`;
const zip = (files: Files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, one]) => [name, typeof one === "string" ? strToU8(one) : one]),
    ),
  );

const classOf = async (files: Files, wanted: string | undefined, only?: string) => {
  const folder = join(top, `class-${classes++}`);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const paths = (only === undefined ? readdirSync(folder).sort() : [only]).map((name) => join(folder, name));
  return { folder, entries: await findHandIns(paths, findExercise(wanted)) };
};

/** One line for each grade: its name, and the hand-in with the marks of its copied Rafts, or the refusal. */
const rowsOf = async (files: Files, wanted: string | undefined = "key-value", only?: string) => {
  const { folder, entries } = await classOf(files, wanted, only);
  return entries.map((entry) => {
    const name = relative(folder, entry.file);
    if (entry.kind === "refused")
      return `${name}: ${entry.refusal.outcome}, ${entry.refusal.summary.replaceAll(folder + sep, "")}`;
    const copied = [...(entry.copy ?? [])].map(([file, text]) => ` ${file}${/protocol( = .*);/.exec(text)?.[1] ?? ""}`);
    return `${name}: ${relative(folder, entry.source).replaceAll(sep, "/")}${copied.join(",")}`;
  });
};

const download = zip({ "key-value/key-value.ts": service(), "key-value/raft.ts": raft("zipped") });

it("takes the page's download, also from a folder, and with what macOS and Windows add", async () => {
  const ofMac = zip({ "key-value.ts": service(), "raft.ts": raft("mac"), "__MACOSX/._raft.ts": "\0" });
  const ofWindows = zip({ "kv\\key-value.ts": service(), "kv\\raft.ts": raft("windows") });
  expect(
    await rowsOf({ "ann.zip": download, "bob/key-value.zip": download, "cem.ZIP": ofMac, "dee.zip": ofWindows }),
  ).toEqual([
    'ann.zip: ann.zip/key-value/key-value.ts key-value.ts, raft.ts = "zipped"',
    'bob: bob/key-value.zip/key-value/key-value.ts key-value.ts, raft.ts = "zipped"',
    'cem.ZIP: cem.ZIP/key-value.ts key-value.ts, raft.ts = "mac"',
    'dee.zip: dee.zip/kv/key-value.ts key-value.ts, raft.ts = "windows"',
  ]);
});

it.each([
  ["Canvas", (who: string, id: number, file: number) => `${who}_${id === 1 ? "LATE_" : ""}${id}_500${file}_`],
  [
    "Canvas, anonymously,",
    (who: string, id: number, file: number) => `${id === 1 ? "LATE_" : ""}anon_${who}X${id}_500${file}_`,
  ],
  ["Moodle", (who: string, id: number) => `${who} Lee_${id}_assignsubmission_file_`],
  ["Blackboard", (who: string) => `Project 3_${who}_attempt_2027-01-05-12-00-00_`],
])("gives each student one grade, with their own Raft, if %s has renamed the files", async (_, prefix) => {
  const files = {
    [`${prefix("ann", 1, 1)}raft.ts`]: raft("ann"),
    [`${prefix("ann", 1, 2)}key-value.ts`]: service(),
    [`${prefix("ann", 1, 0)}a photo.png`]: "",
    [`${prefix("bob", 2, 3)}key-value-1.ts`]: service("./lib/raft"),
    [`${prefix("bob", 2, 4)}raft (1)-2.ts.txt`]: raft("bob"),
  };
  const [ann, bob] = [`${prefix("ann", 1, 2)}key-value.ts`, `${prefix("bob", 2, 3)}key-value-1.ts`];
  const rows = [`${ann}: ${ann} key-value.ts, raft.ts = "ann"`, `${bob}: ${bob} key-value.ts, lib/raft.ts = "bob"`];
  expect(await rowsOf(files)).toEqual(rows);
  expect(await rowsOf(files, "none")).toEqual(rows);
  expect(await rowsOf(files, "none", ann)).toEqual([rows[0]]);
  const annsRaft = `${prefix("ann", 1, 1)}raft.ts`;
  expect(await rowsOf(files, "none", annsRaft)).toEqual([`${annsRaft}: ${annsRaft} raft.ts = "ann"`]);
});

it("takes the source in a repository, and neither its built copy nor an untouched starting file", async () => {
  const files = {
    "ann/src/raft.ts": raft("source"),
    "ann/dist/bundle.js": raft("bundled"),
    "ann/lib/raft.js": raft("built"),
    "ann/starter/raft.ts": findExercise("raft")!.starter,
    "bob/dist/raft.js": raft("only built"),
    "cem.zip": zip({
      "src/raft.ts": raft("source"),
      "dist/raft.js": raft("built"),
      "node_modules/a/raft.ts": raft("a"),
    }),
  };
  expect(await rowsOf(files, "raft")).toEqual([
    "ann: ann/src/raft.ts",
    "bob: bob/dist/raft.js",
    'cem.zip: cem.zip/src/raft.ts raft.ts = "source"',
  ]);
});

it.each<[string, Files, RegExp]>([
  ["a missing import", { "ann/key-value.ts": service() }, /can't be assembled: it imports ".\/raft.ts", but/],
  [
    "only another student's Raft",
    { "ann_1_501_key-value.ts": service(), "zoe_2_502_raft.ts": raft("zoe") },
    /can't be assembled/,
  ],
  [
    "two versions of an import",
    { "ann/key-value.ts": service(), "ann/raft (1).ts": raft("old"), "ann/raft (2).ts": raft("new") },
    /raft \(1\).ts and raft \(2\).ts differ: remove all but one/,
  ],
  [
    "a second download of an import",
    { "ann/key-value.ts": service(), "ann/raft.ts": raft("old"), "ann/raft (1).ts": "// new" },
    /raft.ts and raft \(1\).ts differ/,
  ],
  [
    "files from Canvas, but no classmate",
    { "ann_1_501_key-value.ts": service(), "ann_1_502_raft.ts": raft("ann") },
    /the same student's, name their folder/,
  ],
  ["two hand-ins", { "ann/a.ts": service(), "ann/b.ts": service("./b") }, /has 2 hand-ins/],
  ["a damaged archive", { "ann/raft.zip": download.slice(0, 100) }, /raft.zip is damaged/],
  ["another kind of archive", { "ann.tar.gz": "" }, /is an archive, but not a zip archive: unpack it/],
  ["an archive in an archive", { "ann.zip": zip({ "inner.zip": download }) }, /inner.zip is an archive within/],
  [
    "an archive that unpacks to too much",
    {
      "ann.zip": zip(Object.fromEntries(Array.from({ length: 33 }, (_, at) => [`${at}.ts`, new Uint8Array(999_999)]))),
    },
    /more than 32 MB/,
  ],
])("leaves a student with %s undecided, and says why", async (_, files, reason) => {
  const [row] = await rowsOf(files);
  expect(row).toMatch(/^ann[^:]*: unknown, /);
  expect(row).toMatch(reason);
});

it("fails a folder, an archive or an upload without a hand-in", async () => {
  const escaping = zip({ "../key-value.ts": service(), "notes.txt": "" });
  const rows = await rowsOf({
    "ann/notes.txt": "",
    "bob.zip": escaping,
    "cem_3_503_raft.ts": raft("cem"),
    "dee/quorate-0.6.0.tgz": "",
  });
  expect(rows).toEqual([
    expect.stringMatching(/^ann: violated, .*no file in this folder has/),
    expect.stringMatching(/^bob.zip: violated, .*no file in this archive has/),
    expect.stringMatching(/^cem_3_503_raft.ts: violated, .*it solves raft, not key-value/),
    expect.stringMatching(/^dee: violated, /),
  ]);
});

it("grades each file alone if a teacher's own names only look like those of Canvas", async () => {
  const files = {
    "lab_1_1001_ann.zip": download,
    "lab_1_1002_bob.zip": download,
    "lab_1_1003_cem.ts": "",
    "lab_1_1004_key-value.ts": service(),
    "lab_1_1005_raft.ts": raft("another student's"),
  };
  const rows = await rowsOf(files);
  expect(rows.map((row) => row.split(":")[0])).toEqual(Object.keys(files));
  expect(rows[3]).toMatch(/unknown, .* can't be assembled/);
});

it("gives one undecided grade to a student who has uploaded two versions", async () => {
  const files = {
    "ann_1_501_raft.ts": raft("old"),
    "ann_1_502_raft-1.ts": raft("new"),
    "bob_2_503_raft.ts": raft("bob"),
  };
  expect(await rowsOf(files, "raft")).toEqual([
    expect.stringMatching(/^ann_1_501_raft.ts: unknown, .* has 2 hand-ins/),
    'bob_2_503_raft.ts: bob_2_503_raft.ts raft.ts = "bob"',
  ]);
});

it("never grades an untouched starting file in place of a student's work", async () => {
  const { starter } = findExercise("raft")!;
  const files = {
    "ann/raft.ts": starter,
    "ann/raft.zip": zip({ "raft.ts": raft("zipped") }),
    "bob/raft.ts": `${starter}\r\n`,
    "bob/raft.js": raft("written"),
    "cem/raft.ts": raft("one"),
    "cem/raft.js": raft("another"),
  };
  expect(await rowsOf(files, "raft")).toEqual([
    'ann: ann/raft.zip/raft.ts raft.ts = "zipped"',
    "bob: bob/raft.js",
    "cem: cem/raft.ts",
  ]);
});

it("knows a starting file with other comments or another layout", async () => {
  const { starter } = findExercise("raft")!;
  const files = {
    "ann/raft.ts": `// Ann Lee\n${starter}`,
    "ann/solution.zip": zip({ "raft.ts": raft("zipped") }),
    "bob/starter/raft.ts": starter.replaceAll('"', "'").replaceAll(";", ""),
    "bob/raft.js": raft("written"),
    "cem.zip": zip({ "raft.ts": starter, "solution.zip": zip({ "raft.ts": raft("nested") }) }),
  };
  expect(await rowsOf(files, "raft")).toEqual([
    'ann: ann/solution.zip/raft.ts raft.ts = "zipped"',
    "bob: bob/raft.js",
    expect.stringMatching(/^cem.zip: unknown, .*solution.zip is an archive within/),
  ]);
});

it("compares a loose hand-in with a packed one, and needs no other archive", async () => {
  const files = {
    "ann/raft.ts": raft("begun"),
    "ann/raft.zip": zip({ "raft.ts": raft("finished") }),
    "bob/raft.ts": raft("same"),
    "bob/raft.zip": zip({ "raft.ts": raft("same") }),
    "bob/slides.7z": "",
  };
  expect(await rowsOf(files, "raft")).toEqual([
    expect.stringMatching(/^ann: unknown, .* has 2 hand-ins/),
    "bob: bob/raft.ts",
  ]);
});

it.each([
  ["share an id", "wed_1_1003_cem.ts", ""],
  ["have their own ids", "wed_2_1003_cem.ts", findExercise("raft")!.starter],
])("gives each student a grade if a teacher's names begin with sections that %s", async (_, other, bobs) => {
  const files = { "tue_1_1001_ann.ts": raft("ann"), "tue_1_1002_bob.ts": bobs, [other]: raft("cem") };
  expect((await rowsOf(files, "raft")).map((row) => row.split(":")[0])).toEqual(Object.keys(files));
});

it("never takes a platform's download of a class for one student", async () => {
  const { starter } = findExercise("raft")!;
  const files = {
    "canvas/ann_11_1001_raft.ts": raft("ann"),
    "canvas/bob_12_1002_raft.ts": starter,
    "moodle.zip": zip({
      "Ann Lee_11_assignsubmission_file/raft.ts": raft("ann"),
      "Bob Ng_12_assignsubmission_file/raft.zip": zip({ "raft.ts": raft("bob") }),
    }),
  };
  expect(await rowsOf(files, "raft")).toEqual([
    expect.stringMatching(/^canvas: unknown, .* several students: name each/),
    expect.stringMatching(/^moodle.zip: unknown, .* several students: unpack it/),
  ]);
});

it("gives one grade to a student's attempts in Blackboard", async () => {
  const files = {
    "Raft_alee_attempt_2027-01-05-12-00-00_raft.ts": raft("first"),
    "Raft_alee_attempt_2027-01-06-12-00-00_raft.ts": raft("second"),
  };
  expect(await rowsOf(files, "raft")).toEqual([expect.stringMatching(/: unknown, .* has 2 hand-ins/)]);
});

it("says which file it has chosen, and which archive it has not opened", async () => {
  const files = {
    "ann/raft.ts": raft("old"),
    "ann/final.tar.gz": "",
    "bob/raft.ts": "// It lacks its line.",
    "bob/raft-old.ts": raft("old"),
    "cem/raft.js": raft("written"),
    "cem/old/raft.ts": raft("old"),
    "dee/raft.ts": raft("only"),
    "dee/vitest.config.ts": "",
  };
  const { entries } = await classOf(files, "raft");
  expect(entries.map(({ remarks }) => importsText(remarks).replaceAll(sep, "/"))).toEqual([
    "final.tar.gz could not be opened.",
    "raft-old.ts was graded, and not raft.ts.",
    "old/raft.ts was graded, and not raft.js.",
    "",
  ]);
});

it("gives no grade to a student's copy in an archive, a report, or a typed remark", async () => {
  const files = {
    "Cem Ay_3_assignsubmission_file/raft.ts": raft("cem"),
    "Cem Ay_3_assignsubmission_onlinetext/onlinetext.html": "",
    "Dee Li_4_assignsubmission_onlinetext/onlinetext.html": "",
    "ann_1_501_raft.ts": raft("ann"),
    "ann_1_502_homework.zip": zip({ "raft.ts": raft("ann") }),
    "ann_1_503_report.pdf": "",
    "bob_2_504_raft.ts": raft("bob"),
    "bob_2_505_final.ts": raft("final"),
    "bob_2_506_report.pdf": "",
  };
  expect((await rowsOf(files, "raft")).map((row) => row.split(":")[0])).toEqual([
    "Cem Ay_3_assignsubmission_file",
    "Dee Li_4_assignsubmission_onlinetext",
    "ann_1_501_raft.ts",
    "bob_2_504_raft.ts",
    "bob_2_505_final.ts",
  ]);
});

it("refuses a student's wrong file, and not the receipt from Blackboard", async () => {
  const prefix = "Raft_alee_attempt_2027-01-05-12-00-00";
  const rows = await rowsOf({ [`${prefix}.txt`]: "Name: Ann Lee", [`${prefix}_raft.ts`]: raft("ann") });
  expect(rows).toEqual([expect.stringContaining("it solves raft, not key-value")]);
});
