import type { EventId } from "../../model/index.ts";
import type { TraceView } from "../../tools/trace/index.ts";
import type { Transmission } from "../../tools/trace/scene/transmissions.ts";

/** The timeouts that have a visible effect: the process gives an answer, or sends a message that is not routine. */
const decisiveTimeouts = (
  { events }: TraceView,
  arrows: readonly Transmission[],
  marked: ReadonlySet<EventId>,
): ReadonlySet<EventId | undefined> =>
  new Set([
    ...marked,
    ...events.filter(({ id, kind }) => kind === "answer" || marked.has(id)).map(({ cause }) => cause),
    ...arrows.filter(({ isRoutine }) => !isRoutine).map(({ send }) => send.cause),
  ]);

/**
 * Finds the lost or late messages that the timeouts in a slice were waiting for, and returns their send events. These
 * messages are not in the causal past of a timeout, but they explain it. For each peer, the candidate is the peer's
 * latest message to the process that timed out. If that message has arrived, the candidate is the process's latest
 * message to the peer.
 */
export const awaitedMessages = (
  view: TraceView,
  arrows: readonly Transmission[],
  slice: ReadonlySet<EventId>,
  marked: ReadonlySet<EventId>,
): ReadonlySet<EventId> => {
  const decisive = decisiveTimeouts(view, arrows, marked);
  const latest = new Map<string, EventId>();
  const arrived = new Set<EventId | undefined>();
  const awaited = new Set<EventId>();
  for (const { id, kind, node, peer, cause } of view.events) {
    if (kind === "send" && node !== peer) latest.set(`${node} ${peer}`, id);
    if (kind === "deliver") arrived.add(cause);
    if (kind !== "timer" || !slice.has(id) || !decisive.has(id)) continue;
    for (const { id: other } of view.header.nodes) {
      const sends = [latest.get(`${other} ${node}`), latest.get(`${node} ${other}`)];
      const missing = sends.find((send) => send !== undefined && !arrived.has(send));
      if (missing !== undefined) awaited.add(missing);
    }
  }
  return awaited;
};
