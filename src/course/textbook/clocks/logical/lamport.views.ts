import { hueOf, type Snapshot, type StateView } from "../../../../tools/simulator/index.ts";
import { compareLamport, type LamportStamp } from "./lamport-clock.ts";
import { stampedOf } from "./stamped-events.setup.ts";

const eventsMax = 12;

/** Each process's counter, and the latest events in the order of their stamps. */
export const lamportViews = ({ names, events, state, atFault }: Snapshot): readonly StateView[] => {
  const stamped = stampedOf<LamportStamp>(events);
  const counters = names.map((_, node) => ({
    text: `${state<{ time: number } | undefined>(node, "")?.time ?? 0}`,
    tone: hueOf(node + 1),
  }));
  return [
    { kind: "table", title: "Counters", columns: names, rows: [{ name: "counter", cells: counters }] },
    {
      kind: "sequence",
      title: `${stamped.length > eventsMax ? `The last ${eventsMax} events, sorted` : "Sorted"} by stamp, then by process`,
      items: stamped
        .slice(-eventsMax)
        .toSorted((one, other) => compareLamport(one.stamp, other.stamp))
        .map(({ id, node, text, stamp }) => ({
          text: `${stamp.time}: ${text}`,
          tone: atFault.has(id) ? "bad" : hueOf(node + 1),
        })),
    },
  ];
};
