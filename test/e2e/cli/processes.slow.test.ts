import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readTrace } from "../../../src/tools/trace/index.ts";
import { quorateHere } from "./command.ts";
import { isRunning, numbersFile, onProcesses } from "./processes.setup.ts";

it("a protocol for reliable links completes its workload, and its invariant is listed as not checked", async () => {
  const { status, report } = await onProcesses("mutex/ricart-agrawala", "--runs", "2");
  expect(report.verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual(["ME1 holds", "ME2 holds"]);
  expect([status, report.processes]).toMatchObject([0, { count: 3, notChecked: ["ME3"], unfinishedRuns: 0 }]);
});

it("a restart is a new process that reads the disk, and a cut or a pause loses nothing on a reliable link", async () => {
  const file = numbersFile({
    plan: `[{ kind: "crash", at: 0, node: 1, outputs: 3, recoverAt: 200 },
      { kind: "partition", at: 400, until: 500, form: "full", left: [0], right: [1] },
      { kind: "pause", at: 600, until: 700, node: 1 }]`,
  });
  const { status } = await onProcesses(file, "--runs", "1", "--trace", `${file}.jsonl`);
  const { events } = readTrace(readFileSync(`${file}.jsonl`, "utf8"));
  const ofKind = (wanted: string) => events.filter(({ kind }) => kind === wanted);
  const answers = ofKind("answer").filter(({ node }) => node === 1);
  const [first, second] = answers.filter(({ name }) => name === "started").map(({ data }) => data as number[]);
  const beforeCrash = answers.filter(({ name, incarnation }) => name === "got" && incarnation === 0);
  expect(status).toBe(0);
  expect(second![0]).not.toBe(first![0]);
  expect([first![0]!, second![0]!].filter(isRunning)).toEqual([]);
  expect(second![1]).toBeGreaterThanOrEqual(beforeCrash.at(-1)!.data![0 as never]);
  expect(ofKind("deliver").length + ofKind("drop").length).toBe(40);
  expect(ofKind("drop").filter(({ name }) => name !== "node is down")).toEqual([]);
  expect(events.map(({ at }) => at)).toEqual(events.map(({ at }) => at).sort((a, b) => a - b));
  expect(events.filter(({ id, cause = -1 }) => cause >= id)).toEqual([]);
});

it("a known bug is caught, and its trace is kept in place of a replay string", async () => {
  const { status, report } = await onProcesses("links/perfect", "--bug", "no-deduplication");
  const violated = report.verdicts.find(({ verdict }) => verdict === "violated")!;
  expect([status, violated.replay]).toEqual([1, undefined]);
  expect(readTrace(readFileSync(report.traceFile!, "utf8")).header.violation?.property).toBe(violated.property);
});

it("a synchronous run in which a process stalls is undecided, and says why", async () => {
  const stall = "if (number === 3) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200)";
  const { status, report } = await onProcesses(
    numbersFile({ onNumber: stall, timing: "synchronous" }),
    "--time-scale",
    "1",
  );
  expect([status, report.verdicts[0]!.clause]).toEqual([2, expect.stringContaining("broke a timing assumption")]);
});

it("partial synchrony allows a stall, so a violation after it counts", async () => {
  const onNumber =
    'if (number > 3) throw new Error("no"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60)';
  const { status, report } = await onProcesses(numbersFile({ onNumber, timing: "eventually-synchronous" }));
  expect([status, report.processes.repetitions]).toEqual([1, 0]);
  expect(report.verdicts.at(-1)!.clause).toContain("process p1 throws: no (numbers.ts:");
});

it("a stall leaves a liveness property undecided that reads the time", async () => {
  const onNumber = "if (number === 3) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)";
  const on =
    'on: (_s, { name, args, at }, report) => { if (name === "got" && args[0] === 8) report.violated("at " + at); }';
  const file = numbersFile({
    onNumber,
    timing: "eventually-synchronous",
    fields: `kind: "liveness", pending: () => null, ${on}`,
  });
  const { status, report } = await onProcesses(file, "--time-scale", "1");
  expect([status, report.verdicts[0]!.verdict]).toEqual([2, "unknown"]);
});

it("a handler that exits gives a sentence with its last lines", async () => {
  const { status, report } = await onProcesses(numbersFile({ onNumber: 'console.error("bye"); process.exit(3)' }));
  expect(status).toBe(2);
  expect(report.verdicts[0]!.clause).toContain("p1 exited with code 3, after printing: bye");
});

it.each([
  ["membership/swim --processes --set n=33", "the limit is 32"],
  ["consensus/raft-explored --processes", "inspect the global state"],
  ["links/perfect --processes --exhaustive", "--exhaustive"],
  ["links/perfect --time-scale 2", "add --processes"],
  ["links/perfect --processes --time-scale 0", "from 0.001 to 1000"],
])("run %s is refused", async (args, why) => {
  const finished = await quorateHere(["run", ...args.split(" ")]);
  expect([finished.status, finished.stderr]).toEqual([64, expect.stringContaining(why)]);
});
