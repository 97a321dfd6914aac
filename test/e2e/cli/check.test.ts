import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { isOneSentence, quorate, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const file = (name: string, ...lines: readonly string[]): string => {
  const path = join(folder, name);
  writeFileSync(path, `${lines.join("\n")}\n`);
  return path;
};

const event = (process: number, type: string, f: string, value: unknown, at: number): string =>
  JSON.stringify({ process, type, f, value, at });

// While a write is pending, one read returns the new value and a later read the old one.
const inversion = [
  event(0, "invoke", "write", "<new>", 0),
  event(1, "invoke", "read", null, 1),
  event(1, "ok", "read", "<new>", 2),
  event(2, "invoke", "read", null, 3),
  event(2, "ok", "read", null, 4),
  event(0, "ok", "write", "<new>", 5),
];
const stale = file("stale.jsonl", ...inversion);
const good = file("good.jsonl", ...inversion.filter((line) => !line.includes('"process":2')));

describe("quorate check", () => {
  it("prints a violation in 80 columns, with its operations, the initial state and the longest valid order", async () => {
    const { status, stdout, stderr } = await quorateHere(["check", stale]);
    expect(stderr).toBe("");
    expect(status).toBe(1);
    expect(stdout).toContain("✘ linearizable  violated");
    expect(stdout).toMatch(/ {2}4 {2}2 +read → null +✘ +├─+┤/);
    expect(stdout).toMatch(/Initially: null\. Longest valid order: write\("<new>"\) leaves "<new>"/);
    for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
  });

  it("prints JSON: verdict, operations, and a witness or a culprit", async () => {
    const json = async (...args: readonly string[]): Promise<object> =>
      JSON.parse((await quorateHere(["check", "--json", ...args])).stdout) as object;
    expect(await json(good)).toMatchObject({
      verdict: "holds",
      operations: 2,
      witness: [
        { text: 'write("<new>")', line: 1 },
        { text: 'read → "<new>"', line: 2, returnLine: 3 },
      ],
    });
    const culprit = { misfit: 2, operations: [{ process: 0 }, { process: 1 }, { process: 2, line: 4 }] };
    expect(await json(stale)).toMatchObject({ verdict: "violated", operations: 3, culprit });
    expect(await json(stale, "--consistency", "monotonic-writes")).toMatchObject({
      verdict: "unknown",
      reason: expect.stringContaining("the replica of each read"),
    });
  });

  it("names an initial value with which the history holds, and still exits with 1", async () => {
    const zero = file("zero.jsonl", event(0, "invoke", "read", null, 0), event(0, "ok", "read", 0, 1));
    const { status, stdout } = await quorateHere(["check", zero, "--json"]);
    expect([status, JSON.parse(stdout).holdsWithInitial]).toEqual([1, "0"]);
  });

  it("orders one file by its lines, unless --order time is given or it is a concatenation of logs", async () => {
    const write = [event(0, "invoke", "write", 1, 0), event(0, "ok", "write", 1, 1)];
    const late = file("late.jsonl", event(1, "invoke", "read", null, 2), event(1, "ok", "read", 1, 3), ...write);
    expect(await quorateHere(["check", late])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("follow one another"),
    });
    expect((await quorateHere(["check", late, "--order", "lines"])).status).toBe(1);
    const reads = [event(1, "invoke", "read", null, 4), event(1, "ok", "read", 1, 5)];
    const mixed = file("mixed.jsonl", readFileSync(late, "utf8"), ...reads);
    expect((await quorateHere(["check", mixed])).status).toBe(1);
    expect((await quorateHere(["check", mixed, "--order", "time"])).status).toBe(0);
  });

  it("takes each of a field's other names that the manual lists", async () => {
    const page = readFileSync("docs/verify/histories.md", "utf8");
    const namesOf = (field: string): readonly string[] =>
      new RegExp(`^\\| \`${field}\` \\| (.*?) \\|`, "m").exec(page)![1]!.match(/(?<=`)\w+(?=`)/g)!;
    const text = inversion.join("\n");
    const variants = [
      ...["process", "f"].flatMap((field) => namesOf(field).map((name) => text.replaceAll(`"${field}"`, `"${name}"`))),
      ...namesOf("value").map((name) => {
        const type = { input: "invoke", args: "invoke", output: "ok", result: "ok" }[name] ?? "";
        return text.replace(new RegExp(`(${type}","f":"\\w+",)"value"`, "g"), `$1"${name}"`);
      }),
    ];
    for (const variant of variants) {
      const { stdout } = await quorateHere(["check", file("renamed.jsonl", variant), "--json"]);
      expect(JSON.parse(stdout), variant).toMatchObject({
        verdict: "violated",
        unreadFields: [],
        culprit: { misfit: 2 },
      });
    }
  });

  it("counts the calls of each function, and lists errors and unread fields, as text and as JSON", async () => {
    const rows = ["0,1,a,1,,eu,1,2", "0,1,a,2,timeout,eu,3,4", "1,0,a,,key not found,eu,5,6"];
    const table = file("lost.csv", "client,op,key,value,error,region,start,end", ...rows);
    const args = ["check", table, "--functions", "0=get,1=put"];
    const { status, stdout } = await quorateHere(args);
    expect(status).toBe(1);
    expect(stdout).toMatch(/function {2}ok {2}failed {2}unknown\n {2}put +1 +0 +1\n {2}get +1 +0 +0\n/);
    expect(stdout).toContain(
      'Error "key not found" in 1 call of get: read as an answer.\nFields not read: region (3 records).',
    );
    expect(JSON.parse((await quorateHere([...args, "--json"])).stdout)).toMatchObject({
      format: "csv",
      calls: [{ function: "put", ok: 1, failed: 0, unknown: 1 }, { function: "get" }],
      errors: [{ function: "put", text: "timeout", outcome: "unknown", count: 1 }, { outcome: "ok" }],
      unreadFields: [{ name: "region", count: 3 }],
    });
  });

  it("takes the workload from the name of a Maelstrom folder, whose history.txt has no final marks", async () => {
    const run = join(folder, "store", "g-counter", "20260105T100000.000Z");
    mkdirSync(run, { recursive: true });
    const calls = ["add\t2", "add\t2", "read\tnil", "read\t0", "read\tnil", "read\t2"];
    writeFileSync(
      join(run, "history.txt"),
      calls.map((call, at) => `0\t:${at % 2 === 0 ? "invoke" : "ok"}\t:${call}\n`).join(""),
    );
    const { status, stdout } = await quorateHere(["check", run]);
    expect([status, stdout]).toEqual([0, expect.stringContaining("the folder names the workload g-counter")]);
    expect((await quorateHere(["check", run, "--model", "counter"])).status).toBe(1);
  });

  it("exits with 0, 1, 2 or 64 depending on the verdict, and reads stdin", async () => {
    const statusOf = async (...args: readonly string[]): Promise<number | null> =>
      (await quorateHere(["check", ...args])).status;
    expect(await statusOf(good)).toBe(0);
    expect(await statusOf(stale, "--consistency", "sequential")).toBe(0);
    expect(await statusOf(stale, "--consistency", "monotonic-writes")).toBe(2);
    expect(await statusOf(stale, "--initial", '"<new>"')).toBe(1);
    expect(await statusOf(stale, "--model", "abacus")).toBe(64);
    expect(quorate(["check", "-"], { input: readFileSync(stale, "utf8") }).status).toBe(1);
  });

  it("reports invalid input in one sentence, with the line number", async () => {
    const cases: readonly (readonly [readonly string[], RegExp])[] = [
      [[join(folder, "none")], /there is no such file/],
      [[folder], /is a directory without history/],
      [[file("cut.jsonl", inversion[0]!, '{"process":1,')], /cut\.jsonl, line 3, column 1: expected a key/],
      [[file("two.jsonl", inversion[0]!, inversion[0]!)], /two\.jsonl, line 2, column 1: process 0 calls while/],
      [
        [file("lone.jsonl", inversion[0]!, inversion[5]!, inversion[5]!)],
        /lone\.jsonl, line 3, column 1: process 0 has a completion/,
      ],
      [[stale, "--model", "queue"], /stale\.jsonl, line 1, .*has no function "write": expected enqueue, dequeue/],
      [[stale, "--format", "jepsen"], /stale\.jsonl, line 1, /],
      [[stale, "--consistency", "serializable"], /register cannot be checked for serializable: .*--model list-append/],
      [[stale, "--html", join(folder, "no", "page.html")], /there is no directory/],
    ];
    for (const [args, sentence] of cases) {
      const finished = await quorateHere(["check", ...args]);
      const { status, stdout, stderr } = finished;
      expect(status, args.join(" ")).toBe(64);
      expect(stdout).toBe("");
      expect(stderr).toMatch(sentence);
      expect(isOneSentence(finished), stderr).toBe(true);
    }
  });

  it("reads gzip, other encodings, a run's folder and one file per client", async () => {
    const text = inversion.join("\n").replaceAll("<new>", "café");
    const bytes = (name: string, content: Uint8Array): string => {
      writeFileSync(join(folder, name), content);
      return join(folder, name);
    };
    const latin = bytes("latin.jsonl", Buffer.from(text, "latin1"));
    const run = mkdtempSync(join(folder, "run-"));
    const log = ["write\t7", "read\tnil"].map((call, at) => `${at}\t:invoke\t:${call}\n${at}\t:ok\t:${call}\n`);
    writeFileSync(join(run, "history.txt"), log.join(""));
    const clients = [0, 1, 2].map((client) =>
      file(`client-${client}.jsonl`, ...inversion.filter((line) => line.includes(`"process":${client}`))),
    );
    const bare16 = bytes("bare16.jsonl", Buffer.from(text, "utf16le"));
    for (const args of [
      [bytes("h.jsonl.gz", gzipSync(text))],
      [bytes("h16.jsonl", Buffer.from(`\ufeff${text}`, "utf16le"))],
      [bare16, "--encoding", "utf-16le"],
      [latin, "--encoding", "windows-1252"],
      [run],
      clients,
    ]) {
      const { status, stdout, stderr } = await quorateHere(["check", ...args]);
      expect([status, stderr], args.join(" ")).toEqual([1, ""]);
      expect(stdout).toContain("violated");
    }
    const refusals: readonly (readonly [readonly string[], RegExp])[] = [
      [[latin], /latin\.jsonl cannot be read: it is not valid UTF-8 \(line 1, .*--encoding, such as windows-1252/],
      [[bare16], /bare16\.jsonl cannot be read: it is not valid UTF-8.*--encoding.*utf-16le/],
      [[bytes("ascii16.jsonl", Buffer.from("{}", "utf16le"))], /UTF-16 without a byte order mark.*--encoding/],
      [[latin, "--encoding", "klingon"], /there is no encoding "klingon"/],
      [[bytes("cut.gz", gzipSync(text).subarray(0, 40))], /cut\.gz cannot be decompressed, it is truncated/],
      [[bytes("h.zip", Buffer.from("PK\u0003\u0004"))], /h\.zip is a zip archive: unpack it first/],
    ];
    for (const [args, sentence] of refusals) {
      const { status, stderr } = await quorateHere(["check", ...args]);
      expect(stderr, args.join(" ")).toMatch(sentence);
      expect(status).toBe(64);
    }
  });

  it("shows client names, and notes the events that it ignored", async () => {
    const named = file(
      "named.jsonl",
      '{"process":"chaos","type":"info","f":"kill"}',
      ...inversion.map((line) => line.replace(/"process":(\d)/, '"process":"web-$1"')),
    );
    const { status, stdout } = await quorateHere(["check", named]);
    expect(status).toBe(1);
    expect(stdout).toContain("Note: 1 event of chaos ignored");
    expect(stdout).toMatch(/Read → null of process web-2 (fits into no order|is impossible)/);
    expect(stdout).toMatch(/ 5 {2}web-2 +read → null/);
    expect(JSON.parse((await quorateHere(["check", named, "--json"])).stdout)).toMatchObject({
      notes: ["1 event of chaos ignored: not client operations"],
      culprit: { operations: [{ client: "web-0" }, { client: "web-1" }, { client: "web-2" }] },
    });
  });

  it("finds a stale transactional read only with an assumption about keys", async () => {
    const transaction = (process: number, ...parts: readonly (readonly unknown[])[]): readonly string[] => [
      JSON.stringify({
        process,
        type: "invoke",
        f: "txn",
        value: parts.map(([f, key, value]) => [f, key, f === "r" ? null : value]),
      }),
      JSON.stringify({ process, type: "ok", f: "txn", value: parts }),
    ];
    // Only real time orders these two writes.
    const lost = file(
      "keys.jsonl",
      ...transaction(0, ["w", "x", 1]),
      ...transaction(0, ["w", "x", 2]),
      ...transaction(1, ["r", "x", 1]),
    );
    const statusOf = async (...args: readonly string[]): Promise<number | null> =>
      (await quorateHere(["check", lost, "--consistency", "serializable", ...args])).status;
    expect(await statusOf()).toBe(0);
    expect(await statusOf("--linearizable-keys")).toBe(1);
    expect(await statusOf("--sequential-keys")).toBe(0);
    const backwards = file(
      "back.jsonl",
      ...[1, 2].flatMap((value) => transaction(0, ["w", "x", value])),
      ...transaction(0, ["r", "x", 1]),
    );
    const check = (...args: readonly string[]) =>
      quorateHere(["check", backwards, "--consistency", "serializable", ...args]);
    expect([(await check()).status, (await check("--sequential-keys")).status]).toEqual([0, 1]);
  });

  it("checks a custom model, and reports the history line at which it throws", () => {
    const source = (rule: string): readonly string[] => [
      'import { illegal, type RecordedSpecification } from "quorate/check";',
      "export const latch: RecordedSpecification = {",
      '  name: "latch",',
      "  init: () => null,",
      "  step(state, { f, value }, output) {",
      `    ${rule}`,
      "    return output === undefined || output === state ? state : illegal;",
      "  },",
      "};",
    ];
    const own = file("latch.ts", ...source('if (f === "write") return value;'));
    const violated = quorate(["check", stale, "--model", own]);
    expect(violated.stdout).toMatch(
      /read\(\) → null of process 2 (?:fits into no order|is impossible)|Read\(\) → null/,
    );
    expect(violated.status).toBe(1);
    const throws = file("throws.ts", ...source('if (f === "read") throw new Error("no reads");'));
    const { status, stderr } = quorate(["check", stale, "--model", throws]);
    expect(status).toBe(64);
    expect(stderr).toMatch(/stale\.jsonl, line [24], column 1: .*step threw \(no reads\): expected it to be defined/);
    const none = quorate(["check", stale, "--model", file("none.ts", "export const x = 1;")]);
    expect([none.status, isOneSentence(none)]).toEqual([64, true]);
  });

  it("reports write skew as a cycle under serializability, and allows it under snapshot isolation", async () => {
    const transaction = (process: number, type: string, value: unknown): string =>
      JSON.stringify({ process, type, f: "txn", value });
    const skew = file(
      "skew.json",
      transaction(0, "invoke", [
        ["r", "x", null],
        ["append", "y", 1],
      ]),
      transaction(1, "invoke", [
        ["r", "y", null],
        ["append", "x", 1],
      ]),
      transaction(0, "ok", [
        ["r", "x", []],
        ["append", "y", 1],
      ]),
      transaction(1, "ok", [
        ["r", "y", []],
        ["append", "x", 1],
      ]),
      transaction(1, "invoke", [
        ["r", "x", null],
        ["r", "y", null],
      ]),
      transaction(1, "ok", [
        ["r", "x", [1]],
        ["r", "y", [1]],
      ]),
    );
    const { status, stdout } = await quorateHere(["check", skew, "--consistency", "serializable"]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/T0 → T1 \(rw\): /);
    expect((await quorateHere(["check", skew, "--consistency", "snapshot-isolation"])).status).toBe(0);
  });

  it("checks FIFO delivery on a simulator trace", async () => {
    const trace = join(folder, "trace.jsonl");
    await quorateHere(["run", "broadcast/fifo", "--runs", "1", "--trace", trace]);
    expect(existsSync(trace)).toBe(true);
    const { status, stdout } = await quorateHere(["check", trace, "--consistency", "FRB5", "--json"]);
    expect(JSON.parse(stdout)).toMatchObject({ verdicts: [{ property: "FRB5", kind: "safety", verdict: "holds" }] });
    expect(status).toBe(0);
  });

  it("writes a self-contained HTML page that escapes the history's values", async () => {
    const page = join(folder, "page.html");
    expect((await quorateHere(["check", stale, "--html", page])).status).toBe(1);
    const violated = readFileSync(page, "utf8");
    expect(violated).toContain("linearizable: violated");
    expect(violated).toContain("&lt;new&gt;");
    expect(violated).not.toContain("<new>");
    expect(violated).not.toMatch(/<script|https?:|src=|@import|url\(/);
    await quorateHere(["check", good, "--html", page]);
    expect(readFileSync(page, "utf8").match(/<circle class="point"/g)).toHaveLength(2);
  });
});
