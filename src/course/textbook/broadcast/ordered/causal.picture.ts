import type { TraceEvent } from "../../../../model/index.ts";
import {
  type EventLabel,
  type LessonProperty,
  type Picture,
  withSketch,
} from "../../../../tools/lesson-engine/index.ts";
import { people } from "../../clocks/logical/stamped-events.setup.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";
import { chatSketch } from "./chat.picture.ts";
import type { Sequenced } from "./fifo-broadcast.ts";
import { countsText, heldByCausal, heldByFifo, messageTone } from "./hold-back.views.ts";
import type { Stamped } from "./waiting-causal-broadcast.ts";

export const senderOrder: LessonProperty = {
  id: "FRB5",
  name: "Each sender's messages are delivered in the order sent",
  violated: "A phone showed a message before an earlier one of the same sender.",
  holds: "Every phone shows each sender's messages in the order in which they were sent.",
};

export const causesFirst: LessonProperty = {
  id: "CRB5",
  name: "No message is delivered before its causes",
  violated: "A phone showed a message before one that its sender had already seen.",
  holds: "Every phone shows a message only after all that its sender had seen.",
};

type Body = string | Sequenced<string> | Stamped<string>;

/** Without relaying, a message does not name its origin. */
const chatOf = ({ node, data }: TraceEvent): Pick<Relayed<Body>, "origin" | "message"> =>
  "origin" in Object(data) ? (data as Relayed<Body>) : { origin: node!, message: data as Body };

const textOf = (message: Body): string =>
  typeof message === "string" ? message : "body" in message ? message.body : message.message;

const arrowTextOf = (message: Body, isShort: boolean): string => {
  if (typeof message === "string") return message;
  return "past" in message
    ? `${message.body}${isShort ? "" : " needs"} [${message.past.join(",")}]`
    : `#${message.sequence + 1} ${message.message}`;
};

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  const { kind, node, peer, id, cause } = event;
  if (kind !== "deliver" || peer === node) return null;
  const text = textOf(chatOf(before.findLast((send) => send.id === cause)!).message);
  const tone = messageTone(before, text);
  const [first, ...released] = after
    .filter((one) => one.kind === "answer" && one.cause === id)
    .map((one) => (one.data as [number, string])[1]);
  if (first === undefined) return { text: `hold back ${text}`, tone };
  return { text: `deliver ${first}`, tone, ...(released.length > 0 && { detail: `then ${released.join(", ")}` }) };
};

export const chatMessage =
  ({
    drawsRelays,
    isShort,
  }: {
    readonly drawsRelays: boolean;
    readonly isShort: boolean;
  }): NonNullable<Picture["message"]> =>
  (send, before) => {
    const { origin, message } = chatOf(send);
    const label = { text: arrowTextOf(message, isShort), tone: messageTone(before, textOf(message)) };
    if (origin === send.node) return label;
    return drawsRelays && send.peer !== origin ? { ...label, text: `relay ${label.text}` } : null;
  };

const chatPicture = (legend: string, drawsRelays: boolean): Picture => ({
  lanes: people,
  place: () => ({ as: "phone" }),
  main: "state",
  legend: `${legend} A sender delivers its own message too.${drawsRelays ? "" : " Relayed copies are not drawn."}`,
  message: chatMessage({ drawsRelays, isShort: false }),
  event: eventLabel,
  views: () => [],
});

export const unorderedPicture: Picture = withSketch(chatPicture("An arrow's tip is a receipt.", true), chatSketch());

export const fifoPicture: Picture = withSketch(
  chatPicture("#1 is its sender's first message.", false),
  chatSketch(heldByFifo),
);

export const causalPicture: Picture = withSketch(
  chatPicture("A vector counts messages of [Alice, Bob, Carol].", false),
  chatSketch(heldByCausal, countsText),
);
