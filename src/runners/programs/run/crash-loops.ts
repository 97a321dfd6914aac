import type { NodeId } from "../../../model/index.ts";
import { shortened } from "../shortened.ts";
import type { Exit } from "../system.ts";
import type { Outcomes } from "./calls.ts";
import type { Machine } from "./machine.ts";

/** How the processes of one host have ended. */
interface Exits {
  errors: number;
  signals: number;
  /** When the latest process ended, unless it exited with 0 or was stopped by the test. */
  failedAtUs: number | undefined;
  /** Whether it has exited with an error before any fault. */
  hasFailedUndisturbed: boolean;
}

/** A program that has stayed up for this long is taken to work. */
const provenUs = 10_000_000;

const lastLineOf = ({ output }: Machine): string => {
  const line = output.trimEnd().split("\n").at(-1)!;
  return line === "" ? "" : ` (its last line is: ${shortened(line)})`;
};

export const crashLoopText = (machine: Machine): string =>
  `the host ${machine.name} exits with an error at every start${lastLineOf(machine)}`;

/** Notices programs that fail at every start, since the test then checks a system without them. */
export class CrashLoops {
  readonly #exits = new Map<NodeId, Exits>();

  exited(machine: Machine, { code }: Exit, hasFaultStruck: boolean): void {
    const { node, host } = machine;
    if (host.manual === true || host.restart === "never") return;
    const exits = this.#exits.get(node) ?? {
      errors: 0,
      signals: 0,
      failedAtUs: undefined,
      hasFailedUndisturbed: false,
    };
    this.#exits.set(node, exits);
    exits.failedAtUs = code === 0 || machine.isHeldDown ? undefined : machine.nowUs();
    if (code === null) exits.signals++;
    if (code === null || code === 0 || machine.isHeldDown) return;
    exits.errors++;
    exits.hasFailedUndisturbed ||= !hasFaultStruck && host.mayThrow !== true;
  }

  hasFailedSince({ node }: Machine, atUs: number): boolean {
    return (this.#exits.get(node)?.failedAtUs ?? 0) > atUs;
  }

  /** Whether a program has failed, and has not yet shown that it can run again. */
  isRecovering(machine: Machine): boolean {
    const { process, isStarting } = machine;
    const isYoung = process === null ? isStarting : machine.nowUs() - process.startedAtUs < provenUs;
    return isYoung && this.hasFailedSince(machine, 0);
  }

  /** Adds the hosts to the outcomes of the calls. */
  addTo(calls: Outcomes, machines: readonly Machine[], hasFaultStruck: boolean): Outcomes {
    const [succeeded, failed] = [{ ...calls.succeeded }, { ...calls.failed }];
    for (const machine of machines) {
      const { node, name, starts } = machine;
      const { errors = 0, signals = 0, hasFailedUndisturbed = false } = this.#exits.get(node) ?? {};
      // A fault may have kept a program from failing. After several failures, the latest start may be about to fail too.
      if (errors === 0 ? !hasFaultStruck : starts - signals - errors > (errors === 1 ? 0 : 1))
        succeeded[`host ${name}`] = true;
      if (hasFailedUndisturbed)
        failed[`host ${name}`] = {
          always: crashLoopText(machine),
          sometimes: `whether the host ${name} is right to exit with an error without any fault`,
        };
    }
    return { succeeded, failed };
  }
}
