import { equal } from "../../../../model/index.ts";
import type { Deed, Goal, Picture, Playground } from "../../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot } from "../../../../tools/simulator/index.ts";
import { vectorAt } from "./causal-past.picture.ts";
import { conversationOf, receipt, sends } from "./conversation.playground.ts";
import { people, stampedOf } from "./stamped-events.setup.ts";
import { vectorPicture } from "./vector.picture.ts";
import { comparisonViews, receiptViews, vectorText } from "./vector.views.ts";
import { isVectorBefore, type VectorStamp } from "./vector-clock.ts";

const alice = 0;
const bob = 1;
const carol = 2;

const editsOf = ({ events }: Snapshot) => stampedOf<VectorStamp>(events).filter(({ text }) => text.startsWith("edit"));

const picture: Picture = {
  ...vectorPicture,
  event: (event) => {
    const [own] = stampedOf<VectorStamp>([event]);
    return own ? { text: own.text, detail: vectorText(own.stamp), tone: hueOf(own.node + 1) } : null;
  },
  views: (snapshot) => {
    const [one, other] = editsOf(snapshot).slice(-2);
    const calculation = receiptViews({ ...snapshot, names: people });
    const compares = other !== undefined && calculation.length === 0;
    return compares ? comparisonViews(people, one!, other, snapshot.atFault.size > 0) : calculation;
  },
};

const edits = (at: string, says: string): Deed => ({ kind: "request", at, text: `${at[0]} edits`, says });

const hasLateConflict = (snapshot: Snapshot): boolean => {
  const all = editsOf(snapshot);
  const receipts = stampedOf<VectorStamp>(snapshot.events).filter(({ node, carried }) => node === bob && carried);
  const informed = receipts.find(({ carried }) => carried![alice]! > 0)?.id ?? Number.POSITIVE_INFINITY;
  const his = all.filter(({ node, id }) => node === bob && id > informed);
  const hers = all.filter(({ node }) => node === alice);
  return his.some(({ stamp }) =>
    hers.some((one) => !isVectorBefore(one.stamp, stamp) && !isVectorBefore(stamp, one.stamp)),
  );
};

const target = [2, 2, 1];

/** Carol's only event must receive a message that is the second event of Alice or of Bob. */
const whyTargetIsMissed = (snapshot: Snapshot): string => {
  if (equal(vectorAt(snapshot, carol), target)) return "";
  if (vectorAt(snapshot, carol)[carol]! > 0) return "Carol has had her one event. Undo, or press Reset.";
  const isSent = snapshot.events.some(
    ({ kind, peer, data }) => kind === "send" && peer === carol && equal(Object(data).stamp, target.with(carol, 0)),
  );
  const isTooLate = [alice, bob].every((node) => vectorAt(snapshot, node)[node]! >= 2);
  return isTooLate && !isSent ? "No further message can carry [2,2,0] to Carol. Undo, or press Reset." : "";
};

const goals: readonly Goal[] = [
  {
    id: "hit-a-vector",
    title: "Hit a vector",
    text: "Edit, and draw messages, so that Carol's vector is exactly [2,2,1].",
    hint: "Carol has only one event, so one message must bring her the news of both others. Sends and receipts count as events.",
    moral: "A vector describes an event's causal past: here, two events of Alice, two of Bob, and the receipt itself.",
    coach: whyTargetIsMissed,
    reached: (snapshot) => equal(vectorAt(snapshot, carol), target),
    solution: {
      deeds: [
        edits("Alice", "Alice's two events are an edit and a send."),
        sends("Alice", "Bob"),
        receipt,
        sends("Bob", "Carol", "Bob's two events are the receipt and a send."),
      ],
    },
  },
  {
    id: "conflict",
    title: "Cause a conflict",
    text: "Draw a message from Alice to Bob, and let Bob edit after it has arrived. Make his edit concurrent with an edit of Alice anyway.",
    hint: "A message tells Bob only what Alice did before she sent it.",
    moral:
      "Each of the two vectors is larger in its author's entry, so neither author knew of the other's edit. A store must keep both versions, or merge them.",
    reached: hasLateConflict,
    solution: {
      deeds: [
        sends("Alice", "Bob", "Alice sends her copy first."),
        edits("Alice", "Her edit comes after the send, so the message does not tell of it."),
        receipt,
        edits("Bob", "Bob edits without knowing of it."),
      ],
    },
  },
  {
    id: "lose-a-cause",
    title: "Lose a cause",
    text: "A message now carries only the sender's own entry. Draw messages so that two events look concurrent, although one happened before the other.",
    hint: "Between two people, the sender's entry is enough. Involve the third.",
    moral:
      "The news had to pass through a third process, which left it out. A message must carry all that its sender knows.",
    settings: { whole: false },
    breaks: "VC1",
    solution: {
      deeds: [
        sends("Alice", "Bob", "Bob learns of Alice's event."),
        receipt,
        sends("Bob", "Carol", "He does not pass it on."),
      ],
    },
  },
  {
    id: "know-more",
    title: "Know more than Alice",
    text: "Draw messages until Alice's entry is larger in Bob's vector than in her own.",
    hint: "Who ever adds 1 to Alice's entry?",
    moral:
      "Only Alice adds to her entry. The others only copy values that she has had, so they can catch up with her, but never get ahead.",
    reached: (snapshot) => vectorAt(snapshot, bob)[alice]! > vectorAt(snapshot, alice)[alice]!,
    isImpossible: true,
    solution: {
      deeds: [
        sends("Alice", "Carol", "Bob hears of Alice twice: through Carol, and directly."),
        receipt,
        sends("Carol", "Bob"),
        receipt,
        sends("Alice", "Bob", "He takes the maximum, not the sum."),
        receipt,
      ],
    },
  },
];

export const vectorPlayground: Playground = {
  caption:
    "Let Alice, Bob and Carol edit the document, and draw messages that carry their copies. After an edit, the vectors of the last two edits show whether they conflict.",
  view: "diagram",
  settings: [{ kind: "rule", name: "whole", text: "A message carries the whole vector", bug: "own-entry-only" }],
  run: () => ({
    ...conversationOf(people, "edits", (number) => `edit ${number}`),
    picture,
    face: (lane, snapshot) => ({ text: vectorAt(snapshot, lane).join(","), tone: hueOf(lane + 1) }),
  }),
  goals,
};
