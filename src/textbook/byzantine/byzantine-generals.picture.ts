import { isTraitor, type Picture } from "../../lesson/index.ts";
import type { NodeId, TraceEvent } from "../../model/index.ts";
import type { Cell, Snapshot, StateView, Tone } from "../../simulate/index.ts";
import { commander } from "./council.setup.ts";
import type { Oral } from "./oral-messages.ts";

const names = ["commander", "Ann", "Bob", "Cem"];

const toneOf = (order: string): Tone => (order === "attack" ? "teal" : "purple");
const oralOf = ({ data }: TraceEvent): Oral<string> => data as Oral<string>;
const argumentOf = ({ data }: TraceEvent): string => (data as [string])[0];

const sendOf = (from: NodeId | undefined, to: NodeId | undefined, events: readonly TraceEvent[]) =>
  events.find(({ kind, node, peer }) => kind === "send" && node === from && peer === to);

/** A commander lies if he departs from his own order, and a lieutenant if he departs from the order that he got. */
const isLie = (send: TraceEvent, events: readonly TraceEvent[]): boolean => {
  const truth =
    send.node === commander
      ? argumentOf(events.find(({ kind }) => kind === "call")!)
      : oralOf(sendOf(commander, send.node, events)!).value;
  return oralOf(send).value !== truth;
};

const votes = ({ events, names: processes }: Snapshot): readonly StateView[] => {
  const nodes = [...processes.keys()];
  const loyal = nodes.filter((node) => node !== commander && !isTraitor(node, events));
  const heard = (from: NodeId, to: NodeId): Cell => {
    const send = sendOf(from, to, events);
    if (send === undefined || !events.some(({ kind, cause }) => kind === "deliver" && cause === send.id))
      return { text: from === to ? "" : "–" };
    const { value } = oralOf(send);
    return { text: value, tone: isLie(send, events) ? "bad" : toneOf(value) };
  };
  const obeys = (lieutenant: NodeId): Cell => {
    const order = events.filter(({ kind, node }) => kind === "answer" && node === lieutenant).map(argumentOf)[0];
    return order === undefined ? { text: "–" } : { text: `${order}s`, tone: toneOf(order) };
  };
  return [
    {
      kind: "table",
      title: "What the loyal lieutenants have heard",
      columns: loyal.map((node) => names[node]!),
      rows: [
        ...nodes
          .filter((from) => loyal.some((to) => to !== from))
          .map((from) => ({ name: `from ${names[from]}`, cells: loyal.map((to) => heard(from, to)) })),
        { name: "decision", cells: loyal.map(obeys) },
      ],
    },
  ];
};

/** Draws three or four generals who relay an order once. */
export const generalsPicture = (generals: number): Picture => ({
  lanes: names.slice(0, generals),
  legend:
    "Red marks traitors and their lies; the loyal generals can't see that. “he said” reports the commander's order. Reports to a traitor are not drawn.",
  message: (send, before) => {
    const { value } = oralOf(send);
    if (send.node !== commander && isTraitor(send.peer, before)) return null;
    const text = send.node === commander ? value : `he said ${value}`;
    return { text, tone: isLie(send, before) ? "bad" : toneOf(value) };
  },
  event: (event, before) => {
    if (event.kind !== "answer" || isTraitor(event.node, before)) return null;
    const order = argumentOf(event);
    const heard = before.filter(({ kind, peer }) => kind === "send" && peer === event.node).map(oralOf);
    const inFavour = heard.filter(({ value }) => value === order).length;
    return { text: `${order}s`, detail: `${inFavour} to ${heard.length - inFavour}`, tone: toneOf(order) };
  },
  views: votes,
});
