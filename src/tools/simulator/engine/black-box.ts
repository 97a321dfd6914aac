/*
 * A black box is a process whose state the simulator can't see, such as an ordinary Node program. The simulator still
 * gives it time, a network and choices, and records what it does. It can't rebuild, inspect or explore it.
 */

import type { Choices, ClockKind, Decision, EventId, NodeId, Trace, TraceKind } from "../../../model/index.ts";
import type { Verdict } from "../../checkers/index.ts";
import type { StoryFacts } from "../../trace/view/story-facts.ts";
import type { Fault } from "../faults/fault.ts";
import type { Setup } from "../scenario/scenario.ts";
import type { OutputRouter } from "./output-router.ts";
import type { BoxCaveats, InternalRunResult, RunResult } from "./run-input.ts";
import type { World } from "./world.ts";

/** What the simulator offers to the black boxes of one run. */
export interface BoxEngine {
  readonly choices: Choices;
  readonly isTracing: boolean;
  /** The least time that the network takes for a message. */
  readonly delayUsMin: number;
  /** Virtual time. */
  nowUs(): number;
  clockMs(node: NodeId, which: ClockKind): number;
  send(from: NodeId, to: NodeId, body: unknown): void;
  /** Sets the node's one timer. With a single timer, no edit can reorder the timers of a program. */
  wakeAt(node: NodeId, atUs: number): void;
  /** Holds back all inputs of a node, and leaves no event. */
  suspend(node: NodeId, untilUs: number): void;
  /** Adds an event to the hash and to the story. */
  record(kind: TraceKind, node: NodeId, text: string, facts?: StoryFacts): EventId;
  /** Adds an event to the story alone. Call it only if `isTracing`. */
  tell(
    kind: TraceKind,
    node: NodeId,
    text: string,
    more?: { readonly peer?: NodeId; readonly cause?: EventId; readonly data?: StoryFacts },
  ): EventId;
  /** Passes an event to the properties. */
  observe(event: EventId, node: NodeId, name: string, args: readonly unknown[]): void;
  /** A pause is only counted and shown: the box must stop its own process. */
  inject(fault: Fault): void;
  /** Counts a fault that the boxes have injected themselves. */
  strike(fault: string): void;
}

/** The black boxes of one run. */
export interface BoxRun {
  readonly isOver: boolean;
  readonly caveats: BoxCaveats;
  boot(node: NodeId): void;
  deliver(node: NodeId, from: NodeId, body: unknown): void;
  wake(node: NodeId): void;
  /** Releases all that the run holds. It is called however the run ends. */
  end(): void;
}

/** Makes all processes of a setup black boxes. The setup brings these functions, so that other pages don't load them. */
export interface BlackBoxes {
  /** The faults that the runs may inject, named as in `CampaignResult.struck`. */
  readonly faults: readonly string[];
  /** Starts a run. */
  host(world: World, outputs: OutputRouter, inject: (fault: Fault) => void): BoxRun;
  /** Returns the result that a campaign may count. `again` repeats the run. */
  admit(
    totals: { caveats: BoxCaveats | undefined },
    result: InternalRunResult,
    again: () => RunResult,
    seed: number,
  ): InternalRunResult;
  /** Limits a verdict by the caveats of its runs. */
  weaken(verdict: Verdict, caveats: BoxCaveats | undefined): Verdict;
  /** Whether the shrinker may change a decision. */
  mayEdit(decision: Decision): boolean;
  /** The part of a trace that a person can read. */
  storyOf(trace: Trace): Trace;
}

/** The key of `BlackBoxes` in a setup. It is a symbol, because users' scenarios can't have them. */
export const blackBoxes: unique symbol = Symbol("black boxes");

export const blackBoxesOf = (setup: Setup): BlackBoxes | undefined =>
  (setup as { readonly [blackBoxes]?: BlackBoxes })[blackBoxes];

/**
 * A forced decision. A search sets it to the seed plus one, which selects the run's place in the sweep. At 0, the
 * run has only random faults.
 */
export const sweepDecision = "sweep";

/** Programs take many more events than protocols, because of their connections and files. */
export const boxEventsMax = 2_000_000;
