import type { NodeId } from "../../../model/index.ts";
import type { Configuration, Configurations } from "./configuration.ts";

/**
 * A simple policy for continuing a run: deliver messages first, then take the calls and timers of `leader`. The
 * `silent` process takes no steps, and its messages are not delivered.
 */
interface Continuation {
  readonly leader: NodeId;
  readonly silent: NodeId | null;
  /** Whether the messages that are already in transit are delivered or delayed indefinitely. */
  readonly keepsOld: boolean;
  /** Which of the leader's timers goes first. */
  readonly first: "oldest" | "newest";
  /** The outcome of every random step. */
  readonly draw: 0 | 1;
}

/** The maximum length of a continuation. Two ballots of Paxos with three processes take about 40 steps. */
const stepsMax = 60;

const distinct = ({ decisions }: Configuration): readonly string[] => [
  ...new Set(decisions.filter((value) => value !== null)),
];

/**
 * Under-approximates the valency of a configuration by running a fixed set of simple continuations. Every decision that
 * it finds is reachable, so two different values prove bivalence. A single value does not prove univalence.
 */
export class Valency {
  readonly #all: Configurations;
  /** The continuations to try. Those that most recently proved bivalence come first. */
  #continuations: readonly Continuation[];
  readonly #known = new Map<string, readonly string[]>();
  /** Whether the protocol has made a random draw. */
  #draws = false;

  constructor(configurations: Configurations) {
    this.#all = configurations;
    const { nodes } = configurations.exploration.steps;
    this.#continuations = ([0, 1] as const).flatMap((draw) =>
      [false, true].flatMap((keepsOld) =>
        (["newest", "oldest"] as const).flatMap((first) =>
          nodes.flatMap((leader) =>
            [null, ...nodes.filter((node) => node !== leader)].map((silent) => ({
              leader,
              silent,
              keepsOld,
              first,
              draw,
            })),
          ),
        ),
      ),
    );
  }

  /** The decisions that were found reachable, at most two of them. */
  of(configuration: Configuration): readonly string[] {
    const decided = distinct(configuration);
    if (decided.length > 0) return decided;
    const key = `${configuration.locals.join()}/${configuration.pending.join()}`;
    const known = this.#known.get(key) ?? this.#search(configuration);
    this.#known.set(key, known);
    return known;
  }

  /** Whether two different decisions are reachable. */
  isBivalent(configuration: Configuration): boolean {
    return this.of(configuration).length > 1 && configuration.decisions.every((value) => value === null);
  }

  #search(configuration: Configuration): readonly string[] {
    const found = new Map<string, Continuation>();
    for (const continuation of this.#continuations) {
      if (continuation.draw > 0 && !this.#draws) continue;
      const [value] = distinct(this.#follow(configuration, continuation));
      if (value !== undefined && !found.has(value)) found.set(value, continuation);
      if (found.size > 1) break;
    }
    if (found.size > 1) this.#prefer([...found.values()]);
    return [...found.keys()];
  }

  #prefer(useful: readonly Continuation[]): void {
    this.#continuations = [...useful, ...this.#continuations.filter((continuation) => !useful.includes(continuation))];
  }

  /** Runs a continuation until a process decides, no event is enabled, or `stepsMax` is reached. */
  #follow(start: Configuration, continuation: Continuation): Configuration {
    const { keepsOld, draw } = continuation;
    const all = this.#all;
    const pending = start.pending.filter((event) => keepsOld || all.kindOf(event) !== "message");
    let here: Configuration = { ...start, pending };
    for (let step = 0; step < stepsMax && here.decisions.every((value) => value === null); step++) {
      const event = this.#next(here, continuation);
      if (event === undefined) break;
      const outcomes = all.outcomes(here, event);
      if (outcomes > 1) this.#draws = true;
      here = all.take(here, event, outcomes > 1 ? draw : 0);
    }
    return here;
  }

  #next({ pending }: Configuration, { leader, silent, first }: Continuation): number | undefined {
    const all = this.#all;
    const active = pending.filter((event) => all.nodeOf(event) !== silent && all.senderOf(event) !== silent);
    const timers = active.filter((event) => all.kindOf(event) === "timer" && all.nodeOf(event) === leader);
    return (
      active.find((event) => all.kindOf(event) === "message") ??
      active.find((event) => all.kindOf(event) === "call" && all.nodeOf(event) === leader) ??
      (first === "oldest" ? timers[0] : timers.at(-1)) ??
      active[0]
    );
  }
}
