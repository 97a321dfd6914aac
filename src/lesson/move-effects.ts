import { type EventId, equal, type TraceEvent } from "../model/index.ts";
import { type SavedStep, UsageError } from "../simulate/index.ts";
import type { Move } from "./moves.ts";

/** What a move did. */
export interface MoveEffect {
  readonly events: readonly TraceEvent[];
  /** The sends whose messages it lost. */
  readonly lost: readonly EventId[];
}

/** Whether a message has every field that a move names. A scripted run settles for any message of the same kind. */
const fits = (wanted: unknown, message: unknown): boolean =>
  typeof wanted === "object" && wanted !== null
    ? Object.entries(wanted).every(([name, value]) => equal(value, Object(message)[name]))
    : wanted === undefined || wanted === message;

/**
 * Divides the events of a run among its moves, whose inputs happened at 1, 2, 3 … milliseconds. Throws `UsageError` if
 * the run did not do what a move says.
 */
export const effectsOf = (
  moves: readonly Move[],
  events: readonly TraceEvent[],
  processes: readonly string[],
): readonly MoveEffect[] => {
  const pending = new Set<TraceEvent>();
  const lost = new Set<EventId>();
  let ms = 0;
  const input = (step: SavedStep): readonly TraceEvent[] => {
    ms++;
    const own = events.filter(({ at }) => Math.floor(at) === ms);
    for (const event of own) if (event.kind === "send") pending.add(event);
    const delivery = own.find(({ kind }) => kind === "deliver");
    if (step.step !== "receive" || delivery === undefined) return own;
    if (lost.has(delivery.cause!) || !fits(step.message, delivery.data))
      throw new UsageError(
        `no message ${JSON.stringify(step.message ?? {})} from ${step.from} to ${step.process} is on its way`,
      );
    for (const send of pending) if (send.id === delivery.cause) pending.delete(send);
    return own;
  };
  const effectOf = (move: Move): MoveEffect => {
    if (move.kind === "inputs") return { events: move.steps.flatMap(input), lost: [] };
    if (move.kind === "summary") {
      const parts = move.moves.map(effectOf);
      return { events: parts.flatMap((part) => part.events), lost: parts.flatMap((part) => part.lost) };
    }
    const sends = [...pending].filter(
      ({ node, peer }) => processes[node!] === move.from && processes[peer!] === move.to,
    );
    if (sends.length === 0)
      throw new UsageError(`no message from ${move.from} to ${move.to} is on its way, so none can be lost`);
    for (const send of sends) {
      pending.delete(send);
      lost.add(send.id);
    }
    return { events: [], lost: sends.map(({ id }) => id) };
  };
  return moves.map(effectOf);
};
