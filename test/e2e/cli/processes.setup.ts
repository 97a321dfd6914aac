import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Verdict } from "../../../src/tools/checkers/index.ts";
import type { ProcessesReport } from "../../../src/tools/reports/reports.ts";
import { scratchFolder, startQuorate } from "./command.ts";

export interface ProcessesJson {
  readonly verdicts: readonly Verdict[];
  readonly processes: ProcessesReport;
  readonly traceFile?: string;
}

/** Runs a scenario on real processes. `report` is undefined if the command refuses. */
export const onProcesses = async (...args: readonly string[]) => {
  const finished = await startQuorate(["run", ...args, "--processes", "--json"]).finished;
  return { ...finished, report: (finished.stdout === "" ? undefined : JSON.parse(finished.stdout)) as ProcessesJson };
};

/**
 * Writes a scenario of two processes. Every 20 ms, p0 sends the next number to p1, which stores the highest. p1 indicates its
 * process id and what it has stored when it starts, and each number that it receives.
 */
export const numbersFile = ({ onNumber = "", timing = "asynchronous", plan = "[]", fields = "" }): string => {
  const path = join(scratchFolder(), "numbers.ts");
  writeFileSync(
    path,
    `import { network, stack } from "quorate";
    import { property } from "quorate/check";
    import { scenario } from "quorate/simulate";
    const numbers = {
      name: "numbers", source: "a test", disk: { last: -1 }, init: () => ({}),
      start: (_s, io) => io.up.started(process.pid, io.disk.last.value),
      upon: {
        request: { send: (_s, io, number) => io.links.send(1, number) },
        links: { deliver(_s, io, _from, number) { ${onNumber}; io.disk.last.set(Math.max(number, io.disk.last.value)); io.up.got(number); } },
      },
    };
    const calls = Array.from({ length: 40 }, (_, number) => ({ request: "send", args: [number], afterMs: 20 }));
    export const mine = scenario({
      id: "my/numbers", parameters: {}, model: { network: "reliable", nodes: "crash-recovery", timing: "${timing}" },
      setup: () => ({
        processes: ["p0", "p1"].map((name) => ({ name, stack: stack(numbers, { links: network() }) })),
        workload: () => [{ node: 0, calls }],
        faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
        plan: ${plan},
        properties: [property({ id: "N1", kind: "safety", text: "Events occur.", init: () => null, on: (_s, _e, report) => report.premise(), ${fields} })],
      }),
    });`,
  );
  return path;
};

export const isRunning = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};
