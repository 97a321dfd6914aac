import {
  emptyComputation,
  happened,
  happenedBefore,
  type StampedEvent,
} from "../../../check/properties/happens-before.ts";
import type { EventLabel, Picture } from "../../../lesson/index.ts";
import type { TraceEvent } from "../../../model/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../simulate/index.ts";
import { timeOfDayText, wallClockAt } from "../physical/clock-readings.setup.ts";
import type { LamportStamp } from "./lamport-clock.ts";
import { people, stampedOf } from "./stamped-events.setup.ts";
import type { Carried } from "./stamped-links.ts";

const letterOf = (number: number): string => String.fromCharCode(97 + number);

/** The events with their causal past, as the checker computes it. */
const computationOf = (events: readonly TraceEvent[]): readonly StampedEvent<unknown>[] => {
  const computation = emptyComputation<unknown>();
  for (const { kind, id, node = 0, name = "", data, at } of events) {
    if (kind !== "answer") continue;
    const place = { event: id, node, incarnation: 0, at, monotonic: at, wall: at, path: "" };
    happened(computation, { ...place, kind: "indication", name, args: data as readonly unknown[] });
  }
  return computation.events;
};

const reasons = ["1: same process", "2: message", "3: chain", "concurrent"] as const;

const reasonOf = (one: StampedEvent<unknown>, later: StampedEvent<unknown>): (typeof reasons)[number] => {
  if (!happenedBefore(one, later)) return "concurrent";
  if (one.node === later.node) return "1: same process";
  return later.before.includes(one.number) ? "2: message" : "3: chain";
};

const pairsView = ({ events }: Snapshot): StateView => {
  const all = computationOf(events);
  const pairs = all.flatMap((one) =>
    all.slice(one.number + 1).map((later) => ({ one, later, reason: reasonOf(one, later) })),
  );
  const rows = reasons.map((name) => ({
    name,
    items: pairs
      .filter(({ reason }) => reason === name)
      .map(({ one, later }): Cell => {
        const [sign, tone] = name === "concurrent" ? (["||", "amber"] as const) : (["→", "good"] as const);
        return { text: `${letterOf(one.number)} ${sign} ${letterOf(later.number)}`, tone };
      }),
  }));
  // The story introduces one more rule with each person who joins, so show only the rules that it has introduced so
  // far.
  const taught = new Set(all.map(({ node }) => node)).size + Number(rows.at(-1)!.items.length > 0);
  return { kind: "lists", title: "Pairs of events, by rule", rows: rows.slice(0, taught) };
};

const eventLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const [own] = stampedOf([event]);
  if (own === undefined) return null;
  return { text: own.text, tone: hueOf(own.node + 1), stamp: letterOf(stampedOf(before).length) };
};

/** A chat whose events have letters, and no clocks. */
export const relationPicture: Picture = {
  lanes: people,
  legend: "Each dot is an event, named by a letter. a → b means “a happened before b”.",
  message: ({ data, node }) => ({ text: (data as Carried<string, unknown>).message, tone: hueOf(node! + 1) }),
  event: eventLabel,
  views: (snapshot) => [pairsView(snapshot)],
};

const clockRole = (lane: number, { events, nowMs }: Snapshot): Cell => {
  const behindMs = wallClockAt(events, 0, nowMs) - wallClockAt(events, lane, nowMs);
  return behindMs === 0 ? { text: "clock is right" } : { text: `clock ${behindMs / 1_000} s behind`, tone: "amber" };
};

/** Draws the chat with a stamp at each event, beside a log that is sorted by these stamps. */
const stampedPicture = <Stamp>(
  name: string,
  rank: (stamp: Stamp) => number,
  show: (stamp: Stamp) => string,
): Picture => ({
  ...relationPicture,
  legend: `Each dot is an event, named by a letter. Its label ends with its ${name}.`,
  role: clockRole,
  event: (event, before) => {
    const label = eventLabel(event, before);
    return label && { ...label, detail: show(stampedOf<Stamp>([event])[0]!.stamp) };
  },
  views: ({ events, atFault }) => [
    {
      kind: "lists",
      title: `The chat's log, sorted by ${name}`,
      rows: stampedOf<Stamp>(events)
        .map((one, number) => ({ ...one, number }))
        .toSorted((one, other) => rank(one.stamp) - rank(other.stamp))
        .map(({ id, node, text, stamp, number }) => ({
          name: show(stamp),
          items: [{ text: `${letterOf(number)}: ${text}`, tone: atFault.has(id) ? "bad" : hueOf(node + 1) }],
        })),
    },
  ],
});

export const timeOfDayPicture: Picture = stampedPicture<number>(
  "time of day",
  (stamp) => stamp,
  (stamp) => timeOfDayText(stamp).slice(0, 8),
);

export const counterPicture: Picture = stampedPicture<LamportStamp>(
  "logical time",
  ({ time }) => time,
  ({ time }) => `time ${time}`,
);
