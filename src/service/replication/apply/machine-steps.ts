/*
 * What a log entry does to a state machine. Replicas take these steps, and so do the properties that compute the expected
 * answers of a simulated run.
 */
import { clone } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import { type ClientUrls, clientUrlsFeature } from "../client-urls.ts";
import type { Entry } from "../entry.ts";
import type { StateMachine, Turn } from "../state-machine.ts";
import { isPending } from "../timeline.ts";
import type { Owed } from "../transactions/decision.ts";
import type { ServiceData } from "./service-snapshot.ts";
import { commandWorkMax, newMeter } from "./work.ts";

/** The part of the replicated state that decides the context of a command. */
export interface LogContext extends Pick<ServiceData<unknown, unknown>, "timeMs" | "timeline"> {
  urls?: ClientUrls | undefined;
}

const featuresWithUrls = [clientUrlsFeature] as const;

/**
 * Builds the context that `apply` receives. Before the log's first epoch entry, it omits `idOffset` and `meter`.
 * Such entries were first applied without them, and must replay to the same state.
 */
export const turnAt = (
  { timeMs, timeline, urls }: LogContext,
  index: number,
  place: number,
  setting: number | undefined,
): Turn => {
  if (timeline === null) return { index, place, timeMs, setting };
  const turn = { index, place, timeMs, setting, idOffset: timeline.idOffset, meter: newMeter(commandWorkMax) };
  return urls === undefined ? turn : Object.assign(turn, { features: featuresWithUrls });
};

/** Passes a command to the access control and then, unless that answers it, to `apply`. */
export const executeCommand = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  state: State,
  command: Command,
  principal: Principal | undefined,
  turn: Turn,
): Answer => {
  // Entries before the first epoch were applied without access control, and must replay in the same way.
  const access = turn.idOffset === undefined ? undefined : machine.access;
  return access?.command(state, command, principal, turn) ?? machine.apply(state, command, turn);
};

/** Adds to `owed` the policy, the restore or the feature that an entry brings. The timeline must not include it yet. */
export const owedAfter = (owed: Owed | undefined, entry: Entry, timeline: LogContext["timeline"]): Owed | undefined => {
  if (entry.kind === "enable") return { ...owed, features: [...(owed?.features ?? []), entry.feature] };
  if (entry.kind !== "epoch") return owed;
  const withPolicy = entry.policy === undefined ? owed : { ...owed, policy: entry.policy };
  return isPending(entry.restore, timeline) ? { ...withPolicy, floor: entry.restore!.floor } : withPolicy;
};

export const payOwed = <State>(
  machine: Pick<StateMachine<State, never, unknown>, "policy" | "afterRestore" | "enable">,
  state: State,
  { features = [], policy, floor }: Owed,
  timeMs: number,
): void => {
  for (const feature of features) machine.enable?.(state, feature);
  // The leader's entry holds the very object that `propose` has returned, and that it will log again in its next term.
  if (policy !== undefined) machine.policy?.adopt(state, clone(policy), timeMs);
  if (floor !== undefined) machine.afterRestore?.(state, floor);
};

/** Passes on at once what an entry brings. */
export const configureMachine = <State>(
  machine: Pick<StateMachine<State, never, unknown>, "policy" | "afterRestore" | "enable">,
  state: State,
  entry: Entry,
  { timeMs, timeline }: LogContext,
): void => {
  const owed = owedAfter(undefined, entry, timeline);
  if (owed !== undefined) payOwed(machine, state, owed, timeMs);
};
