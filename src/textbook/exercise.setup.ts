import type { AnyBound, SystemModel } from "../model/index.ts";
import type { FaultBudget, Labels, Setup } from "../simulate/index.ts";

/** The stages of grading, in their order. */
export const stages = ["no-faults", "faults", "exhaustive", "budget", "processes"] as const;

export type Stage = (typeof stages)[number];

/** The settings that an exercise's `swarm` draws for one run. */
export type Variant = ReturnType<NonNullable<Setup["swarm"]>>;

/** A budget that leaves only the faults of the `plan`. */
export const noRandomFaults: FaultBudget = { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 };

/** The bounds of the stage `exhaustive`. The names are those of `ExploreOptions`. */
export interface ExhaustiveBounds {
  readonly crashesMax: number;
  /** Always bounded: a correct solution may use timers that the exercise doesn't need. */
  readonly timeoutsMax: number;
  /** A search that needs more states is undecided. Leave several times the room that the known solutions need. */
  readonly statesMax: number;
  readonly sync?: "at once" | "later";
  readonly network?: "set" | "multiset" | "ordered";
  readonly duplicatesMax?: number;
  readonly depthMax?: number;
}

/** Homework: a student writes the protocol, and the exercise supplies everything that judges it. */
export interface Exercise<Role extends string = string> {
  /** Lower case with hyphens. A hand-in names it in `export const exercise = "…"`. */
  readonly name: string;
  readonly title: string;
  /** The id of the lesson that teaches it. */
  readonly lesson: string;
  readonly model: SystemModel;
  /** The stacks that a hand-in exports: `protocol`, or one for each kind of process. */
  readonly roles: readonly Role[];
  readonly labels?: Labels;
  /** The starting file. It declares its ports itself, compiles under strict TypeScript, and fails the first stage. */
  readonly starter: string;
  /** Markdown: the problem, the interface, and hints. The model, properties and stages are added from the other fields. */
  readonly task: string;
  /**
   * The processes, workload and properties of a stage. Properties observe only the interface, and are the same in every
   * stage. Draw the workload's values, so that a hand-in can't know them; in `exhaustive`, each draw multiplies the
   * states. For `no-faults` and `budget`, `handInScenario` switches the faults off.
   */
  setup(stacks: { readonly [R in Role]: AnyBound }, stage: Stage): Setup;
  /** Random runs of the first two stages. */
  readonly runs: { readonly "no-faults": number; readonly faults: number };
  /** `text` describes the processes and the workload, such as "3 processes, 2 broadcasts". */
  readonly exhaustive: { readonly text: string; readonly bounds: ExhaustiveBounds };
  /**
   * Limits the messages between different processes in one run without faults, in which a message takes 1 to 10 ms.
   * `text` describes the workload, such as "5 broadcasts among 5 processes".
   */
  readonly budget: { readonly text: string; readonly messagesMax: number };
}
