import { join } from "node:path";
import { expect, it } from "vitest";
import { scenarios } from "../../../src/course/lab/index.ts";
import { scratchFolder, startQuorate } from "./command.ts";
import { isRunning, numbersFile, onProcesses } from "./processes.setup.ts";

const refused = ["consensus/raft-explored"];
/** As in the simulator, a client of the first waits forever, and the others end with their fault window. */
const neverComplete = [
  "replication/cap",
  "consensus/raft-safety",
  "consensus/raft-swarm",
  "consensus/raft-one-at-a-time",
];

it.each(scenarios.map(({ id }) => id).filter((id) => !refused.includes(id)))(
  "%s completes its workload on real processes, violates nothing, and has a property that holds",
  async (id) => {
    const { report } = await onProcesses(id, "--runs", "4");
    expect(report.verdicts.filter(({ verdict }) => verdict === "violated")).toEqual([]);
    expect(report.verdicts.map(({ verdict }) => verdict)).toContain("holds");
    if (!neverComplete.includes(id))
      expect(report.processes.unfinishedRuns).toBeLessThan(report.processes.seeds.length);
  },
);

it.each([
  ["links/perfect", "no-deduplication", "PL2"],
  ["rpc/exactly-once", "volatile-deduplication", "RPC2"],
  ["clocks/vector", "own-entry-only", "VC1"],
  ["detectors/perfect", "never-accuses", "PFD1"],
  ["mutex/fencing", "fences-only-writes", "FT1"],
  ["mutex/ricart-agrawala", "both-defer-in-a-tie", "ME2"],
  ["broadcast/eager-reliable", "no-relay", "RB4"],
  ["broadcast/causal-waiting", "no-wait", "CRB5"],
  ["registers/abd", "no-query-phase", "LIN"],
  ["consensus/paxos", "own-value", "C4"],
  ["byzantine/oral-messages", "relay-not-checked", "IC2"],
  ["commit/two-phase", "aborts-after-yes", "AC1"],
  ["transactions/two-phase-locking", "releases-read-locks-early", "TX1"],
])("the bug of %s called %s violates %s on real processes", async (id, bug, property) => {
  const { report } = await onProcesses(id, "--bug", bug, "--runs", "60");
  expect(report.verdicts).toContainEqual(expect.objectContaining({ property, verdict: "violated" }));
});

const loops = "console.error(process.pid); for (;;);";

it("a handler that loops gives a sentence, and its process is killed", async () => {
  const { status, report, stderr } = await onProcesses(numbersFile({ onNumber: loops }));
  expect([status, report.verdicts[0]!.clause]).toEqual([2, expect.stringContaining("p1 did not respond")]);
  expect(isRunning(Number(stderr))).toBe(false);
});

it.each(["SIGINT", "SIGKILL"] as const)("no process outlives a command that gets %s", async (signal) => {
  const { child, finished } = startQuorate(["run", numbersFile({ onNumber: loops }), "--processes"]);
  const pid = await new Promise<number>((resolve) =>
    child.stderr!.on("data", (chunk) =>
      /^\d+$/m.exec(String(chunk))?.forEach((digits) => void resolve(Number(digits))),
    ),
  );
  expect(isRunning(pid)).toBe(true);
  child.kill(signal);
  expect((await finished).status).toBe(signal === "SIGINT" ? 130 : null);
  await expect.poll(() => isRunning(pid)).toBe(false);
});

it("a run that hangs until the time limit leaves the verdict undecided, although the run before it passed", async () => {
  const marker = JSON.stringify(join(scratchFolder(), "first run"));
  const onNumber = `const fs = process.getBuiltinModule("node:fs");
    if (number === 0 && fs.existsSync(${marker})) for (;;);
    fs.writeFileSync(${marker}, "")`;
  const { report } = await onProcesses(numbersFile({ onNumber }), "--seconds", "20", "--step-seconds", "60");
  expect(report.processes.seeds).toHaveLength(1);
  expect(report.verdicts).toMatchObject([{ verdict: "unknown", clause: expect.stringContaining("may hang") }]);
});
