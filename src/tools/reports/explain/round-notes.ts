import type { EventId, NodeId, TraceEvent } from "../../../model/index.ts";
import { eventText, LABEL_WIDTH, type TraceView } from "../../trace/index.ts";
import { nameIn } from "../../trace/view/event-text.ts";

const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => string): readonly [string, readonly T[]][] => {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.getOrInsert(key, []).push(item);
  }
  return [...groups];
};

const namesOf = (nodes: readonly (NodeId | undefined)[], view: TraceView): string =>
  view.header.nodes.flatMap(({ id, name }) => (nodes.includes(id) ? name : [])).join(", ");

/** Which messages of one kind are missing, if some have arrived. Undefined if every link has carried one. */
const fateText = (
  sends: readonly TraceEvent[],
  arrived: readonly TraceEvent[],
  view: TraceView,
): string | undefined => {
  const receivers = arrived.map(({ peer }) => peer);
  const missing = sends.filter((send) => !arrived.some(({ node, peer }) => node === send.node && peer === send.peer));
  const unheard = missing.filter(({ peer }) => receivers.includes(peer)).map(({ node }) => node);
  const only = `reaches only ${namesOf(receivers, view)}`;
  if (unheard.length === 0) return missing.length === 0 ? undefined : only;
  const isTotal = !arrived.some(({ node }) => unheard.includes(node));
  // A trace doesn't tell a withheld message from one that is merely slow.
  const unarrived = `from ${namesOf(unheard, view)} has not arrived${isTotal ? "" : " everywhere"}`;
  return unheard.length === missing.length ? unarrived : `${only}; that ${unarrived}`;
};

const fatesIn = (sends: readonly TraceEvent[], delivered: ReadonlySet<unknown>, view: TraceView): readonly string[] => {
  const kinds = groupsOf(sends, (send) => nameIn(eventText(send, view, LABEL_WIDTH))).map(([name, ofKind]) => ({
    name,
    ofKind,
    arrived: ofKind.filter(({ id }) => delivered.has(id)),
  }));
  const lost = kinds.flatMap(({ name, arrived }) => (arrived.length === 0 ? name : []));
  const partial = kinds.flatMap(({ name, ofKind, arrived }) => {
    const fate = arrived.length === 0 ? undefined : fateText(ofKind, arrived, view);
    return fate === undefined ? [] : `${name} ${fate}`;
  });
  return lost.length === 0 ? partial : [...partial, `no ${lost.join(" or ")} arrives`];
};

/**
 * Notes that say which messages of a round had not arrived by the last drawn event. A diagram draws only what happens,
 * but an attack on a view change consists mostly of what doesn't. A round gets notes if one of its messages is drawn.
 */
export const roundNotes = (view: TraceView, drawn: ReadonlySet<EventId>): readonly TraceEvent[] => {
  const last = view.events.findLast(({ id }) => drawn.has(id))?.id ?? -1;
  const events = view.events.filter(({ id }) => id <= last);
  const deliveries = events.filter(({ kind }) => kind === "deliver");
  const delivered = new Set(deliveries.map(({ cause }) => cause));
  const shown = new Set(deliveries.flatMap(({ id, cause }) => (drawn.has(id) ? [cause] : [])));
  const sends = events.filter(({ round, node, peer }) => round !== undefined && node !== peer);
  return groupsOf(sends, ({ round }) => round!)
    .filter(([, inRound]) => inRound.some(({ id }) => shown.has(id)))
    .flatMap(([round, inRound]) => {
      // Event ids are integers. The notes go before the step that sends the round's first message, such as a timeout.
      const { id, at, cause = id } = inRound[0]!;
      return fatesIn(inRound, delivered, view).map((fate, place) => ({
        id: cause - 0.5 - 1 / (place + 4),
        kind: "note" as const,
        at,
        name: `${round}: ${fate}`,
      }));
    });
};
