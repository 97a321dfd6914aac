import type { Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../simulate/index.ts";

interface Packet {
  readonly kind: "packet";
  readonly index: number;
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

const packetViews = (snapshot: Snapshot): readonly StateView[] => {
  const packets = (kind: string): readonly Cell[] =>
    snapshot.events.filter((one) => one.kind === kind && isPacket(one)).map(packetCell);
  const { tookMs, isDone } = transferOf(snapshot);
  return [
    {
      kind: "lines",
      title: "Time for the whole message",
      lines: [{ text: isDone ? `${tookMs} ms` : `${tookMs} ms so far`, tone: isDone ? "purple" : "plain" }],
    },
    {
      kind: "lists",
      title: "Packets, in order of time",
      rows: [
        { name: "sent", items: packets("send") },
        { name: "arrived", items: packets("deliver") },
      ],
    },
  ];
};

/** Draws the packets of one message to scale. */
export const packetPicture = (msPerRow: number, showsAcks: boolean): Picture => ({
  legend: "Time is to scale. “1:GRE” is packet 1, which carries the letters GRE.",
  msPerRow,
  message: (send) => {
    if (isPacket(send)) return packetCell(send);
    return showsAcks ? { text: "ack", tone: "plain" } : null;
  },
  event: ({ kind, data }) => {
    if (kind === "call") return { text: "sends", tone: "blue" };
    return kind === "answer" ? { text: "delivers", detail: (data as readonly string[])[1]!, tone: "purple" } : null;
  },
  views: packetViews,
});
