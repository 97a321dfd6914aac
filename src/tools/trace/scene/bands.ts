import { describe, type EventId, type NodeId, type TraceEvent } from "../../../model/index.ts";
import { isTreason } from "../view/lies.ts";
import type { TraceView } from "../view/trace-view.ts";
import type { PositionOf } from "./positions.ts";
import type { Band } from "./scene.ts";

type Beginning = Pick<Band, "kind" | "node" | "text">;

/** The two sides of a partition; null for other events. */
const sidesOf = ({ kind, name, data }: TraceEvent): { left: NodeId[]; right: NodeId[]; isOneWay: boolean } | null => {
  if (kind !== "fault" || name?.startsWith("partition") !== true) return null;
  const { left, right, form } = (data ?? {}) as { readonly [field: string]: unknown };
  if (!Array.isArray(left) || !Array.isArray(right)) return null;
  // Leave out a bridge: a process that is listed on both sides, and reaches all others.
  const only = (side: NodeId[], other: NodeId[]): NodeId[] => side.filter((node) => !other.includes(node));
  return { left: only(left, right), right: only(right, left), isOneWay: form === "one-way" };
};

const isEnd = ({ kind, name }: TraceEvent): boolean => kind === "recover" || name?.endsWith(" end") === true;

/** The bands that an event begins or ends. A partition is drawn on the lanes of its smaller side. */
const bandsAt = (event: TraceEvent, { nameOf }: TraceView): readonly Beginning[] => {
  const { kind, node } = event;
  if (node !== undefined && (kind === "crash" || kind === "recover")) return [{ kind: "down", node, text: "down" }];
  if (node !== undefined && kind === "pause") return [{ kind: "paused", node, text: "paused" }];
  if (isTreason(event)) return [{ kind: "traitor", node: node!, text: "traitor" }];
  const sides = sidesOf(event);
  if (sides === null) return [];
  const { left, right, isOneWay } = sides;
  const few = left.length <= right.length ? left : right;
  const many = few === left ? right : left;
  const verb = !isOneWay ? "cut off from" : few === left ? "cannot send to" : "cannot receive from";
  return few.map((one) => ({ kind: "cut off", node: one, text: `${verb} ${many.map(nameOf).join(", ")}` }));
};

/**
 * A minimized run may lack the event that ends a pause. The pause then ends at the first event after its time is up.
 */
const plannedEndOf = ({ id, kind, data }: TraceEvent, { events, indexOf }: TraceView): EventId | undefined => {
  const { until } = Object(data) as { readonly until?: unknown };
  if (kind !== "pause" || typeof until !== "number") return undefined;
  for (let row = indexOf(id) + 1; row < events.length; row++) if (events[row]!.at >= until) return events[row]!.id;
  return undefined;
};

/** When each process is down, paused, cut off or a traitor. */
export const faultBandsOf = (view: TraceView, positionOf: PositionOf, end: number): readonly Band[] => {
  const bands: Band[] = [];
  const open = new Map<string, number[]>();
  for (const event of view.events) {
    for (const band of bandsAt(event, view)) {
      const key = `${band.node} ${band.text}`;
      const rows = open.getOrInsert(key, []);
      const row = isEnd(event) ? rows.pop() : undefined;
      if (row !== undefined) bands[row] = { ...bands[row]!, until: positionOf(event.id) };
      if (isEnd(event)) continue;
      const planned = plannedEndOf(event, view);
      const until = planned === undefined ? end : positionOf(planned);
      rows.push(bands.length);
      bands.push({ ...band, from: positionOf(event.id), until });
    }
  }
  return bands;
};

/** The send events of messages that cross a partition. A reliable network delivers these after the partition heals. */
export const sendsAcrossPartitions = ({ events }: TraceView): ReadonlySet<EventId> => {
  const cuts = new Map<string, number>();
  const sends = new Set<EventId>();
  for (const event of events) {
    if (event.kind === "send" && cuts.size > 0 && cuts.get(`${event.node} ${event.peer}`)) sends.add(event.id);
    const sides = sidesOf(event);
    if (sides === null) continue;
    const { left, right, isOneWay } = sides;
    const links = left.flatMap((a) => right.flatMap((b) => (isOneWay ? [`${a} ${b}`] : [`${a} ${b}`, `${b} ${a}`])));
    for (const link of links) cuts.set(link, (cuts.get(link) ?? 0) + (isEnd(event) ? -1 : 1));
  }
  return sends;
};

const payloadDepthMax = 8;

/** The strings in a message or an indication, which may be wrapped in several envelopes. */
const stringsIn = (value: unknown, depth = 0): readonly string[] => {
  if (typeof value === "string") return value === "" ? [] : [value];
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value) || depth === payloadDepthMax) return [];
  return Object.values(value).flatMap((part) => stringsIn(part, depth + 1));
};

/**
 * A band for each message that a broadcast held back until another message came: from the payload's first arrival at a
 * process to its `deliver` indication.
 */
export const holdBackBandsOf = (view: TraceView, positionOf: PositionOf): readonly Band[] => {
  const isDelivery = ({ kind, name }: TraceEvent): boolean => kind === "answer" && name === "deliver";
  if (!view.events.some(isDelivery)) return [];
  const arrivals = new Map<string, EventId | null>();
  const bands: Band[] = [];
  for (const event of view.events) {
    const { id, kind, node, peer, cause = -1 } = event;
    if (node === undefined || (!isDelivery(event) && (kind !== "deliver" || node === peer))) continue;
    for (const payload of stringsIn((view.sendOf(event) ?? event).data)) {
      const key = `${node} ${payload}`;
      const arrival = arrivals.get(key);
      if (kind === "deliver" && arrival === undefined) arrivals.set(key, id);
      if (kind === "deliver") continue;
      arrivals.set(key, null);
      if (arrival == null || arrival === cause || view.events[view.indexOf(cause)]?.kind !== "deliver") continue;
      bands.push({
        kind: "held back",
        node,
        text: `${describe(payload)} held back`,
        from: positionOf(arrival),
        until: positionOf(id),
      });
    }
  }
  return bands;
};
