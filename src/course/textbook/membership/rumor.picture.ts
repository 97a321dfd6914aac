import type { TraceEvent } from "../../../model/index.ts";
import type { Picture } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { followed, newsIn } from "./membership.picture.ts";
import { statusTones } from "./swim.views.ts";
import type { Probe } from "./swim-types.ts";

export const members: readonly string[] = ["Ann", "Bob", "Cem", "Dia", "Eli", "Fay", "Gus", "Hal"];
export const periodMs = 100;

const tone = statusTones.suspect;
const periods = [1, 2, 3];

/** The rumor starts in period 1. */
const periodOf = ({ at }: TraceEvent): number => Math.floor(at / periodMs) - 1;
const isSuspicion = ({ kind, name }: TraceEvent): boolean => kind === "answer" && name === "suspect";
const knows = (member: number, events: readonly TraceEvent[]): boolean =>
  events.some((event) => event.node === member && isSuspicion(event));

const pingsView = ({ events }: Snapshot): StateView => {
  const pings = events.filter(({ kind, data }) => kind === "send" && (data as Probe).kind === "ping");
  const running = [...members.keys()].filter((node) => node !== followed);
  return {
    kind: "table",
    title: "Whom each member pings, by period",
    columns: running.map((node) => members[node]!),
    rows: periods.map((period) => ({
      name: `${period}`,
      cells: running.map((node) => {
        const ping = pings.find((one) => one.node === node && periodOf(one) === period);
        return ping === undefined ? { text: "" } : { text: members[ping.peer!]!, ...(newsIn(ping) && { tone }) };
      }),
    })),
  };
};

const spreadView = ({ events }: Snapshot): StateView => {
  const suspicions = events.filter(isSuspicion);
  const begun = periods.filter((period) => suspicions.some((one) => periodOf(one) === period));
  const points = begun.map((period) => [period, suspicions.filter((one) => periodOf(one) <= period).length] as const);
  return {
    kind: "graph",
    title: "How many know the rumor",
    x: { text: "periods", from: 0, to: periods.length, ticks: [0, ...periods] },
    y: { text: "members", from: 0, to: members.length - 1, ticks: [1, 2, 4, 7] },
    lines: [
      {
        text: `${suspicions.length} of ${members.length - 1}`,
        tone,
        points: [[0, Math.min(1, suspicions.length)], ...points],
      },
    ],
  };
};

/** Draws how the suspicion of Cem spreads. */
export const rumorPicture: Picture = {
  lanes: members,
  legend: "Coloured messages carry the rumor. A grey ping goes to a member that knows it. Most others are not drawn.",
  message: (send, before) => {
    const [{ kind }, isKnown] = [send.data as Probe, knows(send.peer!, before)];
    if (newsIn(send) === undefined) return kind === "ping" && isKnown ? { text: kind, tone: "plain" } : null;
    return kind === "ack" && isKnown ? null : { text: kind, tone, isReply: kind === "ack" };
  },
  event: (event, before) =>
    isSuspicion(event) ? { text: before.some(isSuspicion) ? "learns" : "suspects", tone } : null,
  role: (lane, { events }) => (knows(lane, events) ? { text: "knows", tone } : null),
  views: (snapshot) => [spreadView(snapshot), pingsView(snapshot)],
};
