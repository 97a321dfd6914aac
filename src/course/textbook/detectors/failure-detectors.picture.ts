import type { TraceEvent } from "../../../model/index.ts";
import type { EventLabel, LessonProperty, MessageLabel, Picture } from "../../../tools/lesson-engine/index.ts";
import type { BarsView, Cell, RunningTimer, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { opinionOf } from "./detectors.views.ts";

export const accuracy: LessonProperty = {
  id: "PFD2",
  name: "Only crashed processes are declared crashed",
  violated: "A declared B crashed while B was alive.",
  holds: "A declared B crashed only after B had crashed.",
};

export const completeness: LessonProperty = {
  id: "EPFD1",
  name: "Every crashed process is eventually suspected",
  holds: "B has crashed, and A suspects it.",
  pending: "B has crashed, but A has not noticed yet.",
};

const [watcher, watched] = [0, 1];

const reports: { readonly [indication: string]: EventLabel } = {
  crash: { text: "declares B crashed", tone: "purple" },
  suspect: { text: "suspects B", tone: "purple" },
  restore: { text: "trusts B again", tone: "good" },
};

const isReport = ({ kind, node }: TraceEvent): boolean => kind === "answer" && node === watcher;

/** Whether the watcher has made a report that will never be retracted, because it is final or because it is true. */
const isSettled = (events: readonly TraceEvent[]): boolean => {
  const crash = events.findIndex(({ kind }) => kind === "crash");
  return events.some((one, at) => isReport(one) && (one.name === "crash" || (crash >= 0 && at > crash)));
};

const messageLabel = ({ node, peer, data }: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  if (node === watched && peer === watcher && data === "reply") return { text: "pong", tone: "teal" };
  const isPing = node === watcher && peer === watched && data === "request";
  return isPing && !isSettled(before) ? { text: "ping", tone: "blue" } : null;
};

const isRoundStart = ({ kind, node }: TraceEvent): boolean => kind === "timer" && node === watcher;

export const isPong = ({ kind, node, peer, data }: TraceEvent): boolean =>
  kind === "deliver" && node === watcher && peer === watched && data === "reply";

const timerOf = ({ timers }: Snapshot): RunningTimer => timers.find(({ node }) => node === watcher)!;

/** The longest timeout of the story fills a bar. */
const barMs = 60;

/** One bar for each round that has a ping. The length of the bar is the round's timeout. */
const rounds = (snapshot: Snapshot): BarsView["rows"] => {
  const { events } = snapshot;
  const starts = events.filter(isRoundStart).map(({ at }) => at);
  const pongs = events.filter(isPong);
  return starts.slice(0, isSettled(events) ? -1 : undefined).map((fromMs, round) => {
    const toMs = starts[round + 1] ?? Math.round(timerOf(snapshot).dueAtMs);
    // The pongs arrive in the order of their pings, one for each round.
    const own = pongs.flatMap(({ at }, ping) =>
      at > fromMs && at < toMs ? (ping < round ? "late pong" : "pong") : [],
    );
    const silence: Cell =
      round + 1 < starts.length
        ? { text: "no pong", tone: "purple" }
        : { text: `${Math.round(toMs - snapshot.nowMs)} ms left`, tone: "amber" };
    const { text, tone = "teal" }: Cell = own.length === 0 ? silence : { text: own.join(" + ") };
    return {
      name: `from ${fromMs} ms`,
      text: `${toMs - fromMs} ms timer: ${text}`,
      tone,
      share: (toMs - (tone === "amber" ? snapshot.nowMs : fromMs)) / barMs,
    };
  });
};

/** A's lane shows its timer, and whether a pong has come since the timer started. */
const timerRole = (lane: number, snapshot: Snapshot): Cell | null => {
  const { events } = snapshot;
  const start = events.findLastIndex(isRoundStart);
  if (lane !== watcher || start < 0 || isSettled(events)) return null;
  const { setAtMs, dueAtMs } = timerOf(snapshot);
  const text = `timer: ${Math.round(dueAtMs - setAtMs)} ms`;
  return { text, tone: events.slice(start).some(isPong) ? "teal" : "amber" };
};

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (isReport(event)) return reports[event.name!] ?? null;
  if (!isRoundStart(event) || after.some((one) => isReport(one) && one.at === event.at)) return null;
  return { text: before.some(isRoundStart) ? "timer restarts" : "timer starts", tone: "amber" };
};

export const beliefView = (snapshot: Snapshot): StateView => {
  const truth: Cell = snapshot.isUp(watched) ? { text: "alive", tone: "teal" } : { text: "crashed", tone: "purple" };
  return {
    kind: "table",
    title: "Is B alive?",
    columns: ["A believes", "the truth"],
    rows: [{ name: "B is", cells: [opinionOf(watcher, watched, snapshot), truth] }],
  };
};

const views = (snapshot: Snapshot): readonly StateView[] => [
  { kind: "bars", title: "A's timer in each round, and what came", rows: rounds(snapshot) },
  beliefView(snapshot),
];

/** Draws how one process watches another. */
export const watchingPicture: Picture = {
  lanes: ["A", "B"],
  legend:
    "Time is to scale. A's lane is amber while its timer runs without a pong, then has the pong's colour. Not drawn: B watching A, and pings after A's last report.",
  msPerRow: 10,
  role: timerRole,
  instant: (snapshot) => ({ text: `${Math.round(timerOf(snapshot).dueAtMs - snapshot.nowMs)} ms left`, tone: "amber" }),
  message: messageLabel,
  event: eventLabel,
  time: (ms) => `${ms} ms`,
  views,
};
