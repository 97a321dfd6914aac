// Decides in the probe whether a program fails at every start. The search then needs no further run.
import type { NodeId } from "../../model/index.ts";
import { testNode } from "./calls.ts";
import type { CrashLoops } from "./crash-loops.ts";
import type { Machine } from "./machine.ts";

/** What the watch needs of its run. */
export interface StartSite {
  readonly machines: readonly Machine[];
  readonly crashLoops: CrashLoops;
  /** The hosts that have accepted a connection. */
  readonly servers: ReadonlySet<NodeId>;
  /** Whether something else is to be reported: a refusal, an exception, or the effect of the test's own signal. */
  isExplained(): boolean;
}

export type TestPhase = "before calls" | "calling" | "ended";

/** A program gets this many starts to wait for the others, and more until the test has made its first call. */
const failedStartsMax = 10;
/** A program may try to reach its database for 30 seconds before it gives up. */
const startUsMax = 35_000_000;

export class StartWatch {
  readonly #site: StartSite;
  #hopeless: string | undefined;

  constructor(site: StartSite) {
    this.#site = site;
  }

  /** Why a program doesn't start. Ask once the probe has ended. */
  get failure(): string | undefined {
    return this.#hopeless ?? this.#failureAmong(this.#site.machines, 2);
  }

  /** Each start may cost seconds, so the probe gives up early on a silent program. Returns the reason, if it does. */
  exited(phase: TestPhase): string | undefined {
    const { machines } = this.#site;
    // A program may wait for a host that the test has yet to start.
    if (phase !== "ended" && machines.some(({ host, starts }) => host.manual === true && starts === 0))
      return undefined;
    const silent = machines.filter((machine) => this.#isSilent(machine));
    this.#hopeless ??= this.#failureAmong(silent, phase === "before calls" ? 3 * failedStartsMax : failedStartsMax);
    return this.#hopeless;
  }

  /** Whether the probe must go on, this long after the test: for two starts if a program has failed, and one if it is silent. */
  isInDoubt(passedUs: number): boolean {
    const { machines, crashLoops } = this.#site;
    if (machines.some((machine) => crashLoops.hasFailedSince(machine, 0))) return passedUs < 2 * startUsMax;
    return machines.some((machine) => this.#isSilent(machine)) && passedUs < startUsMax;
  }

  /** A silent program has never accepted a connection. */
  #isSilent({ node }: Machine): boolean {
    return node !== testNode && !this.#site.servers.has(node);
  }

  #failureAmong(machines: readonly Machine[], startsMin: number): string | undefined {
    const { crashLoops, isExplained } = this.#site;
    if (isExplained()) return undefined;
    return machines.flatMap((machine) => crashLoops.failureToStart(machine, startsMin) ?? [])[0];
  }
}
