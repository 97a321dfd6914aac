import type { NodeId } from "../../../model/index.ts";
import { shortened } from "../shortened.ts";
import type { Exit } from "../system.ts";
import type { Outcomes } from "./calls.ts";
import type { Machine } from "./machine.ts";

/** Notices programs that fail at every start, since the test then checks a system without them. */
export class CrashLoops {
  /** By host: how often it has failed, if it first did so before the faults began. */
  readonly #failures = new Map<NodeId, number>();

  exited({ node, host }: Machine, { code }: Exit, haveFaultsBegun: boolean): void {
    const isExpected = host.manual === true || host.mayThrow === true || host.restart === "never";
    if (isExpected || code === 0 || code === null || (haveFaultsBegun && !this.#failures.has(node))) return;
    this.#failures.set(node, (this.#failures.get(node) ?? 0) + 1);
  }

  /** Adds the hosts to the outcomes of the calls. */
  addTo(calls: Outcomes, machines: readonly Machine[]): Outcomes {
    const [succeeded, failed] = [{ ...calls.succeeded }, { ...calls.failed }];
    for (const { node, name, starts, output } of machines) {
      const failures = this.#failures.get(node) ?? 0;
      // The latest start may be about to fail too.
      if (failures === 0 || failures < (failures === 1 ? starts : starts - 1)) succeeded[`host ${node}`] = true;
      else failed[`host ${node}`] = `the host ${name} exits with an error at every start${lastLineOf(output)}`;
    }
    return { succeeded, failed };
  }
}

const lastLineOf = (output: string): string => {
  const line = output.trimEnd().split("\n").at(-1)!;
  return line === "" ? "" : `. Its last line is: ${shortened(line)}`;
};
