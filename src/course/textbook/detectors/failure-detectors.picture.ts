import type { TraceEvent } from "../../../model/index.ts";
import {
  type EventLabel,
  type LessonProperty,
  type MessageLabel,
  type Picture,
  withSketch,
} from "../../../tools/lesson-engine/index.ts";
import type { Cell, RunningTimer, Snapshot } from "../../../tools/simulator/index.ts";
import { isPing, isPong, roundTripsSketch, timeoutOf } from "./round-trips.picture.ts";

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

const watcher = 0;
const watched = 1;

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

const messageLabel = (send: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  if (send.node === watched && send.peer === watcher && send.data === "reply") return { text: "pong", tone: "teal" };
  return isPing(send) && !isSettled(before) ? { text: "ping", tone: "blue" } : null;
};

const isRoundStart = ({ kind, node }: TraceEvent): boolean => kind === "timer" && node === watcher;

const timerOf = ({ timers }: Snapshot): RunningTimer => timers.find(({ node }) => node === watcher)!;

/** A's lane shows its timer, and whether a pong has come since the timer started. */
const timerRole = (lane: number, snapshot: Snapshot): Cell | null => {
  const { events } = snapshot;
  const start = events.findLastIndex(isRoundStart);
  if (lane !== watcher || start < 0 || isSettled(events)) return null;
  return { text: `timer: ${timeoutOf(snapshot)} ms`, tone: events.slice(start).some(isPong) ? "teal" : "amber" };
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

/** Draws how one process watches another. */
export const watchingPicture: Picture = withSketch(
  {
    lanes: ["A", "B"],
    place: () => ({ as: "server" }),
    main: "state",
    legend:
      "Time is to scale. A's lane is amber while it waits for a pong. Not drawn: B watching A, and pings after A's last report.",
    msPerRow: 10,
    role: timerRole,
    instant: (snapshot) => ({
      text: `${Math.round(timerOf(snapshot).dueAtMs - snapshot.nowMs)} ms left`,
      tone: "amber",
    }),
    message: messageLabel,
    event: eventLabel,
    views: () => [],
  },
  (snapshot) => roundTripsSketch(snapshot, 80),
);
