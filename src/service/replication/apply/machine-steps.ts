/*
 * What a log entry does to a state machine. Replicas take these steps, and so do the properties that compute the expected
 * answers of a simulated run.
 */
import { clone } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import { clientUrlsFeature } from "../client-urls.ts";
import type { Entry } from "../entry.ts";
import type { StateMachine, Turn } from "../state-machine.ts";
import { isPending } from "../timeline.ts";
import type { ServiceData } from "./service-snapshot.ts";
import { commandWorkMax, newMeter } from "./work.ts";

/** The part of the replicated state that decides the context of a command. */
export type LogContext = Pick<ServiceData<unknown, unknown>, "timeMs" | "timeline" | "urls">;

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

/** Passes on the policy, the restore or the feature that an entry brings. The timeline must not include the entry yet. */
export const configureMachine = <State>(
  machine: Pick<StateMachine<State, never, unknown>, "policy" | "afterRestore" | "enable">,
  state: State,
  entry: Entry,
  { timeMs, timeline }: LogContext,
): void => {
  if (entry.kind === "enable") machine.enable?.(state, entry.feature);
  if (entry.kind !== "epoch") return;
  // The leader's entry holds the very object that `propose` has returned, and that it will log again in its next term.
  if (entry.policy !== undefined) machine.policy?.adopt(state, clone(entry.policy), timeMs);
  if (isPending(entry.restore, timeline)) machine.afterRestore?.(state, entry.restore!.floor);
};
