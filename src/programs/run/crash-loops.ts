import type { NodeId } from "../../model/index.ts";
import type { Exit } from "../system.ts";
import type { Outcomes } from "./calls.ts";
import { lastLinesText } from "./last-lines.ts";
import type { Machine } from "./machine.ts";

/** How the processes of one host have ended. */
interface Exits {
  errors: number;
  hasFinished: boolean;
  /** The longest life of a process that exited with an error, and of any other. */
  failingUsMax: number;
  otherUsMax: number;
  /** The life of the latest process that exited with an error. */
  latestFailingUs: number;
  /** When the latest process ended, unless it exited with 0 or was stopped by the test. */
  failedAtUs: number | undefined;
  /** Describes its latest exit with an error before any fault. */
  failureText: string | undefined;
}

/** A program that has stayed up for this long is taken to work. */
export const provenUs = 10_000_000;

const noExits: Readonly<Exits> = {
  errors: 0,
  hasFinished: false,
  failingUsMax: 0,
  otherUsMax: 0,
  latestFailingUs: 0,
  failedAtUs: undefined,
  failureText: undefined,
};

/**
 * Whether a start has got clearly further than those that failed. It may have failed too in the end, like a worker that
 * meets a bad job, and then meets it at once after each restart.
 */
const hasWorked = (machine: Machine, { hasFinished, failingUsMax, otherUsMax, latestFailingUs }: Exits): boolean =>
  hasFinished ||
  Math.max(otherUsMax, machine.lifeUs) > 1.5 * failingUsMax + 10_000 ||
  failingUsMax > 2 * latestFailingUs + 1_000_000;

/** `when` is a clause such as "although all faults are over". */
export const crashLoopText = ({ name, latestOutput }: Machine, when: string): string =>
  `the host ${name} exits with an error at every start, ${when}. ${lastLinesText(latestOutput)}`;

const failedStartText = (machine: Machine): string => crashLoopText(machine, "without any fault");

/** Notices programs that fail at every start, since the test then checks a system without them. */
export class CrashLoops {
  readonly #exits = new Map<NodeId, Exits>();

  exited(machine: Machine, { code }: Exit, lifeUs: number, hasFaultStruck: boolean): void {
    const { node, host } = machine;
    if (host.manual === true || host.restart === "never") return;
    const exits = this.#exits.getOrInsertComputed(node, () => ({ ...noExits }));
    exits.failedAtUs = code === 0 || machine.isHeldDown ? undefined : machine.nowUs();
    exits.hasFinished ||= code === 0;
    if (code === null || code === 0 || machine.isHeldDown) {
      exits.otherUsMax = Math.max(exits.otherUsMax, lifeUs);
      return;
    }
    exits.errors++;
    exits.latestFailingUs = lifeUs;
    exits.failingUsMax = Math.max(exits.failingUsMax, lifeUs);
    if (!hasFaultStruck && host.mayThrow !== true) exits.failureText = failedStartText(machine);
  }

  /** Why a program has never started, if it has failed at least `startsMin` times. Ask only while no fault has struck. */
  failureToStart(machine: Machine, startsMin: number): string | undefined {
    const exits = this.#exits.get(machine.node) ?? noExits;
    return exits.errors >= startsMin && !hasWorked(machine, exits) ? exits.failureText : undefined;
  }

  hasFailedSince({ node }: Machine, atUs: number): boolean {
    return (this.#exits.get(node)?.failedAtUs ?? 0) > atUs;
  }

  /** Whether a program has failed, and has not yet shown that it can run again. */
  isRecovering(machine: Machine): boolean {
    const { process, isStarting } = machine;
    const isYoung = process === null ? isStarting : machine.lifeUs < provenUs;
    return isYoung && this.hasFailedSince(machine, 0);
  }

  /** Whether a program is in a crash loop. */
  keepsFailing(machine: Machine): boolean {
    return (this.#exits.get(machine.node) ?? noExits).errors > 1 && this.isRecovering(machine);
  }

  /** Adds the hosts to the outcomes of the calls. */
  addTo(calls: Outcomes, machines: readonly Machine[], hasFaultStruck: boolean): Outcomes {
    const succeeded = { ...calls.succeeded };
    const broken = { ...calls.broken };
    for (const machine of machines) {
      const { node, name } = machine;
      const exits = this.#exits.get(node) ?? noExits;
      // A fault may have kept a program from failing.
      if (exits.errors === 0 ? !hasFaultStruck : hasWorked(machine, exits)) succeeded[`host ${name}`] = true;
      if (exits.failureText !== undefined) broken[`host ${name}`] = exits.failureText;
    }
    return { succeeded, broken };
  }
}
