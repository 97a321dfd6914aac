import type { EventId } from "../../model/index.ts";
import type { Transmission } from "../../search/examples/transmissions.ts";
import type { TraceView } from "../../trace/index.ts";

/** Timeouts that a process acts on: it gives a result, or sends something new. */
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
 * The sends of the lost or late messages that the timeouts in a slice waited for. They are not in the causal past of a
 * timeout, but they explain it. For each peer, this is the peer's latest message to the process that timed out, or if
 * that has arrived, the process's latest message to the peer.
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
