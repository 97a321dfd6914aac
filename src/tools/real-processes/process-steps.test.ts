import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { swimGroup } from "../../course/textbook/membership/swim-group.setup.ts";
import { prepare } from "../simulator/index.ts";
import { ProcessSteps } from "./process-steps.ts";
import { inputOf } from "./real-setup.ts";
import type { Report } from "./relay-protocol.ts";

/** The first two steps of a process that boots at 5 ms, and has a message that was due at 1 ms. */
const firstSteps = (timing: "asynchronous" | "synchronous", nowUs: number) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-steps-"));
  const source = { kind: "seed", seed: 1, edits: [] } as const;
  const reports: Report[] = [];
  const steps = new ProcessSteps(
    inputOf(prepare(swimGroup, { delayMsMax: 10, periodMs: 60_000 }, { timing }), source),
    {
      kind: "boot",
      dueUs: 5_000,
      node: 0,
      knows: [0],
      incarnation: 1,
      source,
      plan: [],
      time: { originUs: 0, scale: 1 },
      logFile: join(folder, "log"),
    },
    (report) => reports.push(report),
  );
  onTestFinished(() => {
    steps.disk.close();
    rmSync(folder, { recursive: true });
  });
  steps.add({ kind: "message", ticket: 0, dueUs: 1_000, from: 1, channel: 0, keys: null, body: { kind: "sync" } });
  for (let count = 0; count < 2; count++) steps.handle(steps.take(), nowUs);
  return reports.flatMap((report) => (report.kind === "begin" ? `${report.trigger.kind} ${report.atUs}` : []));
};

it("boots before it handles a message that was due earlier", () => {
  expect(firstSteps("asynchronous", 9_000)).toEqual(["boot 9000", "message 9000"]);
});

it("under a bound on delays, a step reads its due time unless it is later than the bound", () => {
  expect(firstSteps("synchronous", 9_000)).toEqual(["boot 5000", "message 5000"]);
  expect(firstSteps("synchronous", 12_000)).toEqual(["boot 5000", "message 12000"]);
});
