import type { AnyBound, NodeId, SystemModel } from "../../../model/index.ts";
import type { AnyProperty, Inspection, Parameters } from "../../checkers/index.ts";
import type { Fault, FaultBudget } from "../faults/fault.ts";
import type { Snapshot, StateView } from "./state-views.ts";
import type { Story } from "./story.ts";

/** A parameter that a user may set by `--set name=value`. */
export type ParameterDefinition =
  | {
      readonly type: "integer" | "number";
      readonly text: string;
      readonly default: number;
      readonly min: number;
      readonly max: number;
    }
  | { readonly type: "choice"; readonly text: string; readonly default: string; readonly options: readonly string[] }
  | { readonly type: "boolean"; readonly text: string; readonly default: boolean };

/** Parameters by name. */
export interface ParameterDefinitions {
  readonly [name: string]: ParameterDefinition;
}

/** The type of the values for a set of parameter definitions. */
export type ParameterValues<D extends ParameterDefinitions> = {
  readonly [K in keyof D]: D[K]["type"] extends "integer" | "number"
    ? number
    : D[K]["type"] extends "boolean"
      ? boolean
      : string;
};

/** One process: its name in diagrams and the stack that it runs. */
export interface Process {
  readonly name: string;
  readonly stack: AnyBound;
  /**
   * When the process joins, in virtual milliseconds. Until then, messages to it are lost and its clients wait. Default:
   * 0. An exhaustive search lets it join at any time.
   */
  readonly startsAtMs?: number;
  /**
   * When the process leaves permanently, in virtual milliseconds. Leaving does not count towards `f`. Default: never.
   * An exhaustive search lets it leave at any time after it joined.
   */
  readonly leavesAtMs?: number;
  /**
   * The processes that it knows at the start (its `io.nodes`). Default: all. It can also send to any process whose id
   * it learns later.
   */
  readonly knows?: readonly NodeId[];
  /** Its name in saved runs of the format "quorate steps 1", if that differs from `name`. */
  readonly nameInSteps1?: string;
}

/** The default names of a process: `p0` has id 0. */
export const numbered = (node: NodeId): Pick<Process, "name" | "nameInSteps1"> => ({
  name: `p${node}`,
  nameInSteps1: `p${node + 1}`,
});

/** The ids that a process knows at the start, including its own, in ascending order. */
export const knownTo = (processes: readonly Process[], self: NodeId): readonly NodeId[] => {
  const known = processes[self]!.knows;
  if (known === undefined) return processes.map((_, node) => node);
  return [...new Set([self, ...known])].sort((a, b) => a - b);
};

/** A client's request to the top module of a process. */
export interface Call {
  readonly request: string;
  readonly args: readonly unknown[];
  /** Delay after the previous call completes, in milliseconds. Default: 0. */
  readonly afterMs?: number;
  /**
   * The indications that complete the call. The client waits until the same process emits one of them. Without this
   * field, the call completes immediately.
   */
  readonly until?: readonly string[];
}

/** The sequence of calls that one client makes at one node. */
export interface Script {
  readonly node: NodeId;
  readonly calls: readonly Call[];
  /** Whether the client continues after its node recovers from a crash. The interrupted call has an unknown outcome. */
  readonly resumes?: boolean;
}

/** Random draws for a workload. Draws with different names are independent of each other. */
export interface Draw {
  /** A uniformly distributed integer from 0 to `alternatives - 1`. */
  below(name: string, alternatives: number): number;
  /** An integer from `from` to `to`, inclusive. */
  between(name: string, from: number, to: number): number;
  /** True with the given probability, from 0 to 1. */
  chance(name: string, probability: number): boolean;
  /** A random element of a non-empty list. */
  pick<T>(name: string, from: readonly T[]): T;
  /**
   * A delay from 0 to `alternatives - 1` milliseconds, for use as `afterMs` only. A state-space search does not branch
   * on it, because it tries the calls in every order anyway.
   */
  pause(name: string, alternatives: number): number;
}

/** A reachability target: an exhaustive search looks for a path to a state that satisfies it. */
export interface Goal {
  /** Its name for `--goal` and `--stages`. */
  readonly id: string;
  /** A description of the target state. */
  readonly text: string;
  /** Whether the current state is a target. It is called after every step and must be pure. */
  readonly reached: (look: Inspection) => boolean;
  /** States that the search for this goal does not expand. The result mentions this restriction. */
  readonly avoids?: {
    readonly text: string;
    /** Whether the current state is one to avoid. */
    readonly states: (look: Inspection) => boolean;
  };
}

/**
 * Bounds a value that would otherwise grow forever in an exhaustive search, such as a term or a log length. The search
 * skips any step that exceeds the limit. Simulated runs ignore limits.
 */
export interface Limit {
  /** A description of the limit, such as `terms up to 2`. */
  readonly text: string;
  /** Whether `node` is within the limit after one of its steps. It must be pure and inspect only that node. */
  readonly within: (look: Inspection, node: NodeId) => boolean;
}

/** Restrictions that keep an exhaustive search small. The search's result lists them. */
export interface SearchBounds {
  readonly limits?: readonly Limit[];
  /** Timers that never fire, as `path.name`. Use it for timers that add nothing once every event order is tried. */
  readonly dormant?: readonly string[];
  /**
   * Whether a process flushes its batches after every input (`at once`) or at any later point (`later`, the default).
   */
  readonly settles?: "at once" | "later";
  /**
   * Maximum number of single-process steps that partial-order reduction may enumerate before the search. Default: the
   * search's own limit.
   */
  readonly foreseenMax?: number;
}

/** A scenario instantiated with its parameters. */
export interface Setup {
  readonly processes: readonly Process[];
  /** The clients' scripts. They are drawn before the first event, so they cannot depend on the run. */
  readonly workload: (draw: Draw) => readonly Script[];
  readonly properties: readonly AnyProperty[];
  /** States that an exhaustive search can be asked to reach. */
  readonly goals?: readonly Goal[];
  /** Restrictions on an exhaustive search. */
  readonly bounds?: SearchBounds;
  /**
   * Swarm testing: draws a variant of the setup for each run, since many small, different configurations find bugs that
   * one large configuration hides. Replacement stacks must use the same modules and ports. Settings that the user set
   * take precedence, and a `plan` is added to the setup's. Put the simplest alternative first in each draw, because
   * shrinking prefers it. Exhaustive searches and the list of declared faults ignore `swarm`.
   */
  readonly swarm?: (
    draw: Draw,
  ) => Partial<Pick<Setup, "processes" | "workload" | "faults" | "plan" | "windowMs" | "dials" | "shape">>;
  /** Gives every harsh run this shape. Draw it in `swarm`, together with a workload that suits it. */
  readonly shape?: "flips" | "reigns" | "lanes";
  /** Limits on the randomly injected faults. */
  readonly faults?: FaultBudget;
  /** Faults at fixed times, in addition to the random ones. */
  readonly plan?: readonly Fault[];
  /** Number of permanently crashed or Byzantine nodes with which progress is still required. Default: 0. */
  readonly f?: number;
  /**
   * The messages that a Byzantine node or network may forge. Without it, the adversary replays and mutates observed
   * ones. Write a signed part as `{ signer, body }`: it is valid once the adversary has the key or the signature.
   */
  readonly vocabulary?: readonly { readonly channel?: string; readonly body: unknown }[];
  /**
   * Where a message has its round (view, term, ballot), so that random searches can draw faults for each round. Give
   * the name of the field, which may be at any depth, or a function of the message. `null` says that the protocol has
   * no rounds.
   */
  readonly roundOf?: string | ((message: never) => number | readonly number[] | undefined) | null;
  /** Extra latency in milliseconds, indexed by sender and receiver. Use it to model regions. */
  readonly distancesMs?: readonly (readonly number[])[];
  /** Length of the fault window, in virtual milliseconds. Harsh runs may draw a longer one. Default: 1,000. */
  readonly windowMs?: number;
  /**
   * The liveness timeout: virtual milliseconds after the fault window within which pending obligations should complete.
   * Default: 10,000. Derive it from the parameters if they affect the duration. An obligation is violated only if it is
   * still pending after eight times this timeout; one that completes in between gets no verdict. If the user raises
   * `delayMsMax`, the timeout grows in proportion.
   */
  readonly patienceMs?: number;
  /**
   * The scenario's values for simulator settings such as `delayMsMax` and `loss`. The user's values take precedence.
   * Harsh runs vary the rates and delays; `knobs: "as set"` turns those runs off.
   */
  readonly dials?: { readonly [name: string]: number | string };
  /** Makes `quorate run` try an adversarial schedule in addition to random ones. */
  readonly adversary?: SchedulingAdversary;
  /**
   * For a consensus protocol: the id of a scenario in which an adversarial schedule prevents termination under
   * unbounded delays. Liveness verdicts from random schedules refer to it.
   */
  readonly adversaryIn?: string;
  /** What no run of the scenario does. Verdicts that hold list it under "Not tried". */
  readonly notTried?: string;
}

/**
 * An adversary that orders the events of a consensus protocol so that no process decides (Fischer, Lynch and Paterson
 * 1985).
 */
export interface SchedulingAdversary {
  /** The indication of a decision. Its first argument is the value. */
  readonly decides: string;
  /** Id of the liveness property that it attacks. */
  readonly violates: string;
  /** Number of steps after which delays become bounded and the adversary loses control. Default: never. */
  readonly boundedAfter?: number;
}

/** A change to a scenario that must lead to the violation of a property. */
export interface ExpectedCounterexample<R extends object = object> {
  /** Its name on the command line, in lower case with hyphens: `volatile-replicas`. */
  readonly name?: string;
  /** A description of the change: a weaker model, another rule or another parameter. */
  readonly change: string;
  readonly model?: Partial<SystemModel>;
  readonly parameters?: Parameters;
  /** The rules to override. */
  readonly rules?: Partial<R>;
  /** The property that must be violated. */
  readonly violates: string;
  /** Maximum number of events in the shrunk counterexample. */
  readonly eventsMax?: number;
  /** Whether to search with random seeds or exhaustively. */
  readonly search?: "seeds" | "exhaustive";
  /** A seed that exposes the violation, if few do. The suggested command starts at this seed. */
  readonly seed?: number;
}

/** A property that a reader might expect and the protocol does not promise. */
export interface NotClaimed {
  /** Textbook id. */
  readonly id: string;
  /** The property in words, and what happens instead. */
  readonly text: string;
}

/**
 * The configuration of a state-space search for bugs: small parameters, few faults and, if necessary, intermediate
 * goals. The correct protocol and its mutants use the same configuration.
 */
export interface StateSearch {
  /** A scenario to search instead of this one. It must have the same protocol, rules and property ids. */
  readonly within?: AnyScenario;
  /** Enables symmetry reduction over interchangeable processes. */
  readonly symmetry?: boolean;
  /** Maximum number of states to visit. */
  readonly statesMax?: number;
  readonly parameters?: Parameters;
  /** Ids of goals to reach in sequence. The search for the violation starts from the last one. */
  readonly stages?: readonly string[];
  /** Number of states from which the search continues at each stage. */
  readonly arrivals?: number;
  /** Maximum number of crashes in one run. Default: the scenario's. */
  readonly crashes?: number;
  /** Maximum number of timers that fire in one run. Default: unlimited. */
  readonly timeouts?: number;
  /** When writes become durable. */
  readonly sync?: "at once" | "later";
  /** The search order. Default: breadth-first. */
  readonly order?: "breadth-first" | "depth-first" | "few interruptions first";
  /** Searches for liveness violations instead of safety violations. */
  readonly liveness?: boolean;
  /** Maximum number of messages that Byzantine processes forge in one run. Default: unlimited. */
  readonly lies?: number;
  /** How the network stores messages in transit. */
  readonly carries?: "set" | "multiset" | "ordered";
}

/**
 * Templates for the labels in diagrams: `{ vote: "vote({term}, {granted:yes/no})" }`.
 *
 * A key is the `kind` of a message or value; for an object without one, its field names (`"time, node"`); for the items
 * of a list, its field (`"gossip[]"`); or `request`, `indication`, `timeout` or `note` with the event's name.
 *
 * A placeholder names a field (`{vote.ballot}`) or an argument (`{0}`). `{to:process}` is a process name,
 * `{phase:text}` a string without quotes, `{digest:id}` the end of a long id, `{granted:yes/no}` a word for a boolean
 * and `{log:entry/entries}` a count. `{log?}` omits its comma-separated part if the value is missing, null or an empty
 * list.
 */
export interface Labels {
  readonly [name: string]: string;
}

/** What `scenario` takes: processes, system model, workload, faults and properties. */
export interface Scenario<D extends ParameterDefinitions = ParameterDefinitions, R extends object = object> {
  /** `family/name`. */
  readonly id: string;
  readonly title: string;
  /** A paragraph that explains what the scenario demonstrates. */
  readonly about?: string;
  /** Short labels for diagrams, where the general rule shows too much. They never change a run. */
  readonly labels?: Labels;
  /** Drawings of the state, for the studio, for lessons and below counterexamples. They never change a run. */
  readonly views?: (snapshot: Snapshot) => readonly StateView[];
  /** The weakest system model in which the properties are claimed to hold. */
  readonly model: SystemModel;
  /**
   * Further system models in which the properties hold, and that are neither weaker nor stronger than `model`. An
   * example is the other form of partial synchrony.
   */
  readonly alsoModels?: readonly SystemModel[];
  /** Properties that the protocol does not guarantee. They are listed next to those that it does. */
  readonly notClaimed?: readonly NotClaimed[];
  readonly parameters: D;
  /**
   * Builds the setup. `rules` overrides named rules of the protocol: none for the correct one, one for a mutant.
   * `settings` has the simulator settings that the user set, so that timeouts can follow `delayMsMax`.
   */
  setup(parameters: ParameterValues<D>, model: SystemModel, rules: Partial<R>, settings?: Parameters): Setup;
  /** State-space searches for known bugs, if they need other parameters or bounds than the scenario's. */
  readonly stateSearches?: readonly StateSearch[];
  /** A story: a short scripted run that illustrates the protocol. `quorate run --story` shows it. */
  readonly tellingRun?: Story;
  /** Further stories, each with a name. */
  readonly moreTellingRuns?: readonly Story[];
  /** Changes to the model, parameters or rules that must violate a property. */
  readonly counterexamples?: readonly ExpectedCounterexample<NoInfer<R>>[];
}

/** A scenario with its parameter and rule types erased. */
export type AnyScenario = Scenario<never, never>;

/** Defines a scenario and infers the types of its parameters. */
export const scenario = <const D extends ParameterDefinitions, R extends object = object>(
  definition: Scenario<D, R>,
): AnyScenario => definition as unknown as AnyScenario;

/**
 * A known bug: a correct protocol with one rule changed. The search for it uses the same scenario, seeds and budgets as
 * the correct protocol.
 */
export interface Mutant {
  /** `family/name`, such as `paxos/P1` or `broadcast/causal-without-wait`. */
  readonly id: string;
  /** Id of the scenario that must find it. */
  readonly scenario: string;
  /** One sentence on what was changed, and where such a bug has occurred. */
  readonly change: string;
  readonly rules: object;
  /** The model that exposes the bug, if not the scenario's. For example, a missing disk write needs crash-recovery. */
  readonly model?: Partial<SystemModel>;
  readonly parameters?: Parameters;
  /** Ids of properties, at least one of which must be violated. An equivalent mutant must violate none. */
  readonly violates: readonly string[];
  /** Why the mutant is equivalent to the correct protocol. A violation reported for it is a false positive. */
  readonly equivalent?: string;
  /** Number of seeds to try. Default: 2,000. */
  readonly seedsMax?: number;
}

/** Defines an integer parameter. */
export const integer = (
  text: string,
  value: number,
  min: number,
  max: number,
): ParameterDefinition & { type: "integer" } => ({ type: "integer", text, default: value, min, max });
/** Defines a parameter whose value is one of `options`. */
export const choice = (
  text: string,
  options: readonly string[],
  value: string = options[0]!,
): ParameterDefinition & { type: "choice" } => ({ type: "choice", text, default: value, options });
/** Defines a boolean parameter. */
export const toggle = (text: string, value: boolean): ParameterDefinition & { type: "boolean" } => ({
  type: "boolean",
  text,
  default: value,
});
