import type { TraceEvent } from "../../../../model/index.ts";
import { type EventLabel, type Picture, withSketch } from "../../../../tools/lesson-engine/index.ts";
import { hueOf } from "../../../../tools/simulator/index.ts";
import { byStampSketch, type StampAxis } from "./by-stamp.picture.ts";
import { lamportViews } from "./lamport.views.ts";
import type { LamportStamp } from "./lamport-clock.ts";
import { type Stamped, stampedOf } from "./stamped-events.setup.ts";
import type { Carried } from "./stamped-links.ts";

const labelOf = ({ node, text, stamp, carried }: Stamped<LamportStamp>, before: readonly TraceEvent[]): EventLabel => {
  const label = { text, tone: hueOf(node + 1), stamp: `${stamp.time}` };
  if (carried === undefined) return label;
  const previous = before.findLast((one) => one.kind === "answer" && one.node === node);
  const own = previous === undefined ? 0 : stampedOf<LamportStamp>([previous])[0]!.stamp.time;
  const isMerged = stamp.time === Math.max(own, carried.time) + 1;
  return { ...label, detail: isMerged ? `max(${own}, ${carried.time}) + 1` : `${stamp.time - 1} + 1` };
};

const axis: StampAxis<LamportStamp> = {
  title: "The same events, placed by their stamps →",
  lanes: ["A", "B", "C"],
  from: 1,
  to: 5,
  numberOf: ({ time }) => time,
  tickText: String,
  // The text of a local event is the argument of its request, such as "work 2".
  shorten: ({ message, text }) => message ?? text.replace("work ", "w"),
};

export const lamportPicture: Picture = withSketch(
  {
    place: () => ({ as: "server" }),
    legend: "Each dot is an event, and the number in it is its stamp.",
    message: ({ data, node }) => {
      const { message, stamp } = data as Carried<string, LamportStamp>;
      return { text: `${message} carries ${stamp.time}`, tone: hueOf(node! + 1) };
    },
    event: (event, before) => stampedOf<LamportStamp>([event]).map((one) => labelOf(one, before))[0] ?? null,
    // Each lane's latest dot already shows its counter.
    views: (snapshot) => lamportViews(snapshot).filter(({ kind }) => kind === "sequence"),
  },
  (snapshot) => byStampSketch(axis, snapshot),
);
