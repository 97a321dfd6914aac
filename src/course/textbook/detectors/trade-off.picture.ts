/* What a timeout has cost in a run in which process 0 watches process 1. */
import type { TraceEvent } from "../../../model/index.ts";
import type { Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { isPong } from "./failure-detectors.picture.ts";

const roundsShown = 12;

export const isPing = ({ kind, node, peer, data }: TraceEvent): boolean =>
  kind === "send" && node === 0 && peer === 1 && data === "request";

/** The ping that an event goes back to. Heartbeats carry no number, so only the trace can tell. */
const pingOf = (event: TraceEvent, events: readonly TraceEvent[]): TraceEvent =>
  isPing(event) ? event : pingOf(events.findLast(({ id }) => id === event.cause)!, events);

/** Counting the earlier pings again for each message would take quadratic time. */
const numbers = new WeakMap<TraceEvent, number>();

/** The number of the ping that an event goes back to, from 1. */
export const numberOf = (event: TraceEvent, events: readonly TraceEvent[]): number => {
  const ping = pingOf(event, events);
  if (!numbers.has(ping)) {
    const previous = events.findLast((one) => one.id < ping.id && isPing(one));
    numbers.set(ping, previous === undefined ? 1 : numberOf(previous, events) + 1);
  }
  return numbers.get(ping)!;
};

export const pongsIn = ({ events }: Snapshot): readonly TraceEvent[] => events.filter(isPong);

/** The reports of a live process, and how long its crash went unnoticed. */
export const costsOf = ({ events }: Snapshot): { readonly falseAlarms: number; readonly noticedMs?: number } => {
  const crash = events.find(({ kind }) => kind === "crash");
  const reports = events.filter(({ kind, node }) => kind === "answer" && node === 0);
  const alarms = reports.filter(({ name }) => name !== "restore");
  const falseAlarms = alarms.filter(({ id }) => crash === undefined || id < crash.id).length;
  const last = alarms.at(-1);
  if (crash === undefined || last === undefined || last !== reports.at(-1) || last.id < crash.id)
    return { falseAlarms };
  return { falseAlarms, noticedMs: Math.round(last.at - crash.at) };
};

export const tradeOffViews = (snapshot: Snapshot, timeoutMs: number): readonly StateView[] => {
  const { events } = snapshot;
  const [{ falseAlarms, noticedMs }, round] = [costsOf(snapshot), events.filter(isPing).length];
  const [from, to] = [Math.max(1, round - roundsShown + 1), Math.max(roundsShown, round)];
  const points = pongsIn(snapshot)
    .slice(-roundsShown)
    .map((pong) => [numberOf(pong, events), Math.round(pong.at - pingOf(pong, events).at)] as const)
    .filter(([number]) => number >= from)
    .toSorted(([one], [other]) => one - other);
  const cells = [
    { text: `${round}` },
    { text: `${falseAlarms}`, tone: falseAlarms > 0 ? "amber" : "teal" },
    { text: noticedMs === undefined ? "–" : `after ${noticedMs} ms`, tone: "purple" },
  ] as const;
  const timeout = [from, to].map((number) => [number, timeoutMs] as const);
  return [
    {
      kind: "table",
      title: "The trade-off",
      columns: ["round", "false alarms", "crash noticed"],
      rows: [{ name: "", cells }],
    },
    {
      kind: "graph",
      title: "Round trips against the timeout",
      x: { text: "ping", from, to, ticks: [from, to] },
      y: { text: "ms", from: 0, to: Math.max(100, timeoutMs, ...points.map(([, ms]) => ms)), ticks: [0, 50, 100] },
      lines: [
        { text: "timeout", tone: "amber", points: timeout },
        { text: "pongs", tone: "teal", points },
      ],
    },
  ];
};
