import type { EventLabel, MessageLabel, Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import type { BarsView, Cell, Snapshot, StateView } from "../../simulate/index.ts";
import { opinionOf, timerBar } from "./detectors.views.ts";

const [watcher, watched] = [0, 1];

const reports: { readonly [indication: string]: EventLabel } = {
  crash: { text: "declares B crashed", tone: "purple" },
  suspect: { text: "suspects B", tone: "purple" },
  restore: { text: "trusts B again", tone: "good" },
};

const isReport = ({ kind, node }: TraceEvent): boolean => kind === "answer" && node === watcher;

/** Whether the watcher has made a report that nothing can change: a final one, or a true one. */
const isSettled = (events: readonly TraceEvent[]): boolean => {
  const crash = events.findIndex(({ kind }) => kind === "crash");
  return events.some((one, at) => isReport(one) && (one.name === "crash" || (crash >= 0 && at > crash)));
};

const messageLabel = ({ node, peer, data }: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  if (node === watched && peer === watcher && data === "reply") return { text: "pong", tone: "teal" };
  const isPing = node === watcher && peer === watched && data === "request";
  return isPing && !isSettled(before) ? { text: "ping", tone: "blue" } : null;
};

/** A bar for each round with a ping. It stops running down at the round's first pong. */
const rounds = (snapshot: Snapshot): BarsView["rows"] => {
  const { events, timers } = snapshot;
  const starts = events.flatMap(({ kind, node, at }) => (kind === "timer" && node === watcher ? at : []));
  const pongs = events.filter(
    ({ kind, node, peer, data }) => kind === "deliver" && node === watcher && peer === watched && data === "reply",
  );
  return starts.slice(0, isSettled(events) ? -1 : undefined).map((fromMs, round) => {
    const toMs = starts[round + 1] ?? Math.round(timers.find(({ node }) => node === watcher)!.dueAtMs);
    const name = `${fromMs}–${toMs} ms`;
    const pong = pongs.find(({ at }) => at > fromMs && at < toMs);
    if (pong === undefined)
      return round + 1 < starts.length
        ? { name, text: "ran out: no pong", tone: "purple", share: 0 }
        : { name, ...timerBar(watcher, snapshot) };
    const leftMs = toMs - pong.at;
    return { name, text: `pong with ${leftMs} ms left`, tone: "teal", share: leftMs / (toMs - fromMs) };
  });
};

const views = (snapshot: Snapshot): readonly StateView[] => {
  const truth: Cell = snapshot.isUp(watched) ? { text: "alive", tone: "teal" } : { text: "crashed", tone: "purple" };
  return [
    { kind: "bars", title: "A's timer in each round", rows: rounds(snapshot) },
    {
      kind: "table",
      title: "Is B alive?",
      columns: ["A believes", "the truth"],
      rows: [{ name: "B is", cells: [opinionOf(watcher, watched, snapshot), truth] }],
    },
  ];
};

/** Draws how one process watches another. */
export const watchingPicture: Picture = {
  lanes: ["A", "B"],
  legend: "B watches A in the same way. That is not drawn, nor are the pings after A's last report.",
  message: messageLabel,
  event: (event) => (isReport(event) ? (reports[event.name!] ?? null) : null),
  time: (ms) => `${ms} ms`,
  views,
};
