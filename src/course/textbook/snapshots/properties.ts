import { type EventId, perNode } from "../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../tools/checkers/index.ts";
import type { Transfer } from "./chandy-lamport.ts";

/** What the branches report, beside the true position of each transfer relative to the cut. */
interface Snapshot {
  readonly balances: (number | null)[];
  readonly channels: (readonly Transfer[] | null)[];
  readonly sentBeforeCut: Set<string>;
  readonly receivedBeforeCut: Set<string>;
  readonly events: EventId[];
}

const observe = (s: Snapshot, { name, node, args, event }: PropertyEvent): void => {
  const isBeforeCut = s.balances[node] === null;
  if (name === "transfer" && isBeforeCut) s.sentBeforeCut.add(args[2] as string);
  if (name === "credited" && isBeforeCut) s.receivedBeforeCut.add(args[0] as string);
  if (name === "recorded") s.balances[node] = args[0] as number;
  if (name === "inTransit") s.channels[node] = args[0] as readonly Transfer[];
  if (name === "recorded" || name === "inTransit") s.events.push(event);
};

/** A property of the complete snapshot. `faultOf` describes a violation, or returns null. */
const ofSnapshot = (
  id: string,
  name: string,
  text: string,
  faultOf: (s: Snapshot, inTransit: readonly Transfer[]) => string | null,
): AnyProperty =>
  property<Snapshot>({
    id,
    name,
    kind: "safety",
    text,
    init: ({ nodes }) => ({
      balances: perNode(nodes, () => null),
      channels: perNode(nodes, () => null),
      sentBeforeCut: new Set(),
      receivedBeforeCut: new Set(),
      events: [],
    }),
    on(s, event, report) {
      observe(s, event);
      if (event.name !== "inTransit" || s.channels.includes(null)) return;
      report.premise();
      const fault = faultOf(
        s,
        s.channels.flatMap((transfers) => transfers ?? []),
      );
      if (fault !== null) report.violated(fault, ...s.events);
    },
  });

const moneyAddsUp = (id: string, total: number): AnyProperty =>
  ofSnapshot(
    id,
    "Money adds up",
    "The recorded balances and the money in transit add up to the bank's total.",
    (s, inTransit) => {
      const moving = inTransit.reduce((sum, { amount }) => sum + amount, 0);
      const found = s.balances.reduce<number>((sum, balance) => sum + balance!, moving);
      return found === total
        ? null
        : `the snapshot shows ${found} (balances ${s.balances.join(" + ")}, in transit ${moving}), but the bank has ${total}`;
    },
  );

const consistentCut = (id: string): AnyProperty =>
  ofSnapshot(id, "Consistent cut", "A message that is received before the cut was sent before the cut.", (s) => {
    const orphan = [...s.receivedBeforeCut].find((name) => !s.sentBeforeCut.has(name));
    return orphan === undefined ? null : `the transfer "${orphan}" is sent after the cut, but received before it`;
  });

const exactChannels = (id: string): AnyProperty =>
  ofSnapshot(
    id,
    "Exact channel state",
    "The recorded messages are exactly those sent before the cut and not received before it.",
    (s, inTransit) => {
      const crossing = new Set([...s.sentBeforeCut].filter((name) => !s.receivedBeforeCut.has(name)));
      for (const { name } of inTransit)
        if (!crossing.delete(name)) return `the transfer "${name}" is recorded, but does not cross the cut`;
      const [missed] = crossing;
      return missed === undefined ? null : `the transfer "${missed}" crosses the cut, but is not recorded`;
    },
  );

const snapshotEnds = (id: string): AnyProperty =>
  property<{ hasBegun: boolean; readonly isDone: boolean[] }>({
    id,
    name: "Termination",
    kind: "liveness",
    text: "Once a snapshot has begun, every correct process records its state and its incoming channels.",
    init: ({ nodes }) => ({ hasBegun: false, isDone: perNode(nodes, () => false) }),
    on(s, { name, node }, report) {
      if (name === "inTransit") s.isDone[node] = true;
      if (name !== "snapshot") return;
      s.hasBegun = true;
      report.premise();
    },
    pending({ hasBegun, isDone }, { correct }) {
      const waiting = correct.find((node) => !isDone[node]);
      return hasBegun && waiting !== undefined ? `process ${waiting} waits forever for a marker` : null;
    },
  });

/** `CL1` to `CL4`, for a bank that has `total` in all. */
export const snapshotProperties = (total: number): readonly AnyProperty[] => [
  moneyAddsUp("CL1", total),
  consistentCut("CL2"),
  exactChannels("CL3"),
  snapshotEnds("CL4"),
];
