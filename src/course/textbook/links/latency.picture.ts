import type { TraceEvent } from "../../../model/index.ts";
import type { Picture } from "../../../tools/lesson-engine/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../tools/simulator/index.ts";
import { propagationMs } from "./network/regions.ts";

interface Packet {
  readonly kind: "packet";
  readonly index: number;
  readonly count: number;
  readonly data: string;
}

const isPacket = ({ data }: TraceEvent): boolean => Object(data).kind === "packet";
const packetCell = ({ data: packet }: TraceEvent) => {
  const { index, data } = packet as Packet;
  return { text: `${index + 1}:${data}`, tone: hueOf(index + 1) };
};

/** The time from the sender's request until the whole message was delivered, or until now. */
export const transferOf = ({ events, nowMs }: Snapshot): { readonly tookMs: number; readonly isDone: boolean } => {
  const [start, end] = ["call", "answer"].map((kind) => events.find((one) => one.kind === kind));
  return { tookMs: Math.round((end?.at ?? nowMs) - (start?.at ?? nowMs)), isDone: end !== undefined };
};

/** Splits the time so far into three parts. The sender is idle while its window is full. */
const timeView = (snapshot: Snapshot, packetMs: number): StateView => {
  const { events, timers, nowMs } = snapshot;
  const { tookMs } = transferOf(snapshot);
  const sent = events.filter((one) => one.kind === "send" && isPacket(one));
  const sendingMs = Math.min(tookMs, Math.round(sent.length * packetMs + nowMs - (timers[0]?.setAtMs ?? nowMs)));
  const last = sent.find(({ data }) => (data as Packet).count === (data as Packet).index + 1);
  const leftMs = last === undefined ? tookMs : Math.round(last.at - events.find(({ kind }) => kind === "call")!.at);
  const parts = [
    ["sending", sendingMs, "size ÷ bandwidth", "blue"],
    ["idle", Math.max(0, leftMs - sendingMs), "waiting for acks", "amber"],
    ["travelling", Math.max(0, tookMs - leftMs), "latency", "purple"],
  ] as const;
  const rows = parts.map(([name, ms, cause, tone]) => ({
    name,
    text: `${ms} ms: ${cause}`,
    share: ms / Math.max(150, tookMs),
    tone,
  }));
  return { kind: "bars", title: `Where the time goes: ${tookMs} ms`, rows };
};

export const orderView = ({ events }: Snapshot): StateView => {
  const packets = (kind: string): readonly Cell[] =>
    events.filter((one) => one.kind === kind && isPacket(one)).map(packetCell);
  const rows = [
    { name: "sent", items: packets("send") },
    { name: "arrived", items: packets("deliver") },
  ];
  return { kind: "lists", title: "Packets, in order of time", rows };
};

export const distancesView: StateView = {
  kind: "bars",
  title: "The time that light needs in a fibre",
  rows: [
    { name: "data centre", way: "200 m", ms: 0.001 },
    { name: "city", way: "20 km", ms: 0.1 },
    { name: "to Virginia", way: "6,500 km", ms: Math.round(propagationMs("Frankfurt", "Virginia")) },
    { name: "to Sydney", way: "16,500 km", ms: Math.round(propagationMs("Frankfurt", "Sydney")) },
  ].map(({ name, way, ms }) => ({ name, text: `${way}: ${ms} ms`, share: ms / 100, tone: "purple" })),
};

/** Draws the packets of one message to scale. */
export const packetPicture = (packetMs: number, showsAcks: boolean): Picture => ({
  legend: "Time is to scale. “1:GRE” is packet 1, which carries the letters GRE.",
  msPerRow: 25,
  role: (lane, { state }) => {
    const [next] = (lane === 0 && state<{ readonly queue?: readonly [number, Packet][] }>(0, "links")?.queue) || [];
    return next === undefined ? null : { text: `sending ${next[1].index + 1}`, tone: hueOf(next[1].index + 1) };
  },
  message: (send) => {
    if (isPacket(send)) return packetCell(send);
    return showsAcks ? { text: "ack", tone: "plain" } : null;
  },
  event: ({ kind, data }) => {
    if (kind === "call") return { text: "sends", tone: "blue" };
    return kind === "answer" ? { text: "delivers", detail: (data as readonly string[])[1]!, tone: "purple" } : null;
  },
  views: (snapshot) => [timeView(snapshot, packetMs), orderView(snapshot)],
});
