import type { EventId, NodeId, TraceEvent } from "../../../model/index.ts";
import type { Omissions } from "../../simulator/scenario/timed-example.ts";
import type { TraceView } from "../../trace/index.ts";
import type { Transmission } from "../../trace/scene/transmissions.ts";
import { localText } from "../../trace/view/event-text.ts";

/** The part of an example that its captions speak of. */
export interface Excerpt extends Omissions {
  readonly first: EventId;
  /** A story lists the messages that it needs, and leaves the others undelivered. */
  readonly hidesUndelivered?: boolean;
}

/** The arrows and the local events of a diagram. */
export interface Drawn {
  readonly arrows: readonly Transmission[];
  readonly locals: readonly TraceEvent[];
  /** The send events of lost or late messages, if a timeout in the excerpt was waiting for them. */
  readonly awaited?: ReadonlySet<EventId>;
  /** What an excerpt leaves out, in words. */
  readonly omitted?: string;
}

const reasonsNamedMax = 5;
/**
 * A message that has been in transit for longer than this counts as late. Its lateness may be the point of the example.
 */
const recentMs = 6;

const omissionText = (reasons: readonly string[]): string => {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  const others = sorted.slice(reasonsNamedMax).reduce((sum, [, count]) => sum + count, 0);
  const named = sorted.slice(0, reasonsNamedMax).map(([reason, count]) => `${reason} ×${count}`);
  return [...named, ...(others > 0 ? [`others ×${others}`] : [])].join(", ");
};

/**
 * Finds the redundant copies. A message is redundant if its sender merely relays it, unless it is the first message
 * with its label to reach its receiver.
 */
const copiesIn = (arrows: readonly Transmission[]): ReadonlySet<Transmission> => {
  const knownSince = new Map<string, EventId>();
  const learn = (key: string, id: EventId): unknown => knownSince.set(key, Math.min(id, knownSince.get(key) ?? id));
  for (const { send, end, text } of arrows) {
    learn(`${send.node} ${text}`, send.id);
    if (end?.kind === "deliver") learn(`${send.peer} ${text}`, end.id);
  }
  const knew = (node: NodeId | undefined, text: string, id: EventId): boolean =>
    (knownSince.get(`${node} ${text}`) ?? id) < id;
  const received = new Set(arrows.map(({ send, end, text }) => `${end?.id} ${send.peer} ${text}`));
  const isCopy = ({ send, end, text }: Transmission): boolean =>
    received.has(`${knownSince.get(`${send.node} ${text}`)} ${send.node} ${text}`) &&
    (end?.kind !== "deliver" || knew(send.peer, text, end.id));
  return new Set(arrows.filter(isCopy));
};

/**
 * Leaves out the events that an example's captions don't mention, and counts them by the reason for leaving them out.
 */
export const excerptOf = (view: TraceView, all: Drawn, excerpt: Excerpt): Drawn => {
  const { first, hides = {}, hidesRoutine = false } = excerpt;
  const endMs = view.events.at(-1)?.at ?? 0;
  const reasons: string[] = [];
  const stays = (reason: string | undefined): boolean => reason === undefined || reasons.push(reason) === 0;
  const hidden = (text: string): string | undefined =>
    Object.keys(hides).find((name) => hides[name]!.some((start) => text.startsWith(start)));
  const copies = excerpt.hidesCopies === true ? copiesIn(all.arrows) : undefined;
  const whyNoArrow = (arrow: Transmission): string | undefined => {
    const { send, end, text, isRoutine } = arrow;
    if (send.id < first) return "earlier events";
    if (end === undefined && excerpt.hidesUndelivered === true) return "messages that never arrive";
    if (end?.name === "node is down" && excerpt.hidesToCrashed === true) return "messages to a crashed process";
    const isUpkeep = hidesRoutine && isRoutine;
    const reason =
      hidden(text) ?? (copies?.has(arrow) ? "relayed copies" : isUpkeep ? "heartbeats and repeats" : undefined);
    return reason ?? (end === undefined && send.at >= endMs - recentMs ? "messages still in transit" : undefined);
  };
  const arrows = all.arrows.filter((arrow) => stays(whyNoArrow(arrow)));
  const isEchoed = (event: TraceEvent): boolean =>
    event.kind === "call" &&
    all.locals.some(
      (other) => other.cause === event.id && `${localText(other, view)}, `.startsWith(`${localText(event, view)}, `),
    );
  const whyNoPoint = (event: TraceEvent): string | undefined => {
    if (event.id < first) return "earlier events";
    if (event.kind === "send" || event.kind === "deliver") return "messages of a process to itself";
    return hidden(localText(event, view)) ?? (isEchoed(event) ? "requests that their result repeats" : undefined);
  };
  const points = all.locals.filter((event) => stays(whyNoPoint(event)));
  const causes = new Set(
    [...arrows.map(({ send }) => send), ...points.filter(({ kind }) => kind !== "timer")].map(({ cause }) => cause),
  );
  const locals = points.filter(({ kind, id }) => stays(kind === "timer" && !causes.has(id) ? "timeouts" : undefined));
  return { arrows, locals, omitted: omissionText(reasons) };
};
