import type { NodeId } from "../../../../../model/index.ts";
import type { Inspection, PropertyEvent } from "../../../../../tools/checkers/properties/property.ts";
import type { Quorums } from "../../../registers/quorums.ts";
import type { SlotEntry, SlotVote } from "../../log/multi-paxos-types.ts";
import type { Ballot } from "../ballot.ts";

/** The messages of the two phases, as far as the invariants read them. */
export type PhaseMessage = Readonly<
  | { kind: "prepare" | "promise"; ballot: Ballot }
  | { kind: "accept"; ballot: Ballot; slot: number; command: unknown }
  | { kind: "accepted"; ballot: Ballot; slot: number }
  | { kind: "other" }
>;

/** Where the invariants find the parts of a Paxos. Single-decree Paxos is a log with the one slot 1. */
export interface PaxosView {
  readonly quorums: Quorums;
  /** The port on which a proposer sends its requests and receives promises. */
  readonly proposerPort: string;
  /** The port on which votes are counted. */
  readonly learnerPort: string;
  readonly messageOf: (body: unknown) => PhaseMessage;
  /** The acceptor votes in no ballot below this one. */
  readonly promisedOf: (look: Inspection, node: NodeId) => Ballot;
  /** The latest vote of each slot, from the disk. */
  readonly votesOf: (look: Inspection, node: NodeId) => readonly SlotVote<unknown>[];
  /** The number of slots whose chosen commands the acceptor has on disk. It needs no votes for them. */
  readonly compactedOf: (look: Inspection, node: NodeId) => number;
  /** The entries after the given slot that a process believes to be chosen. */
  readonly chosenOf: (look: Inspection, node: NodeId, afterSlot: number) => readonly SlotEntry<unknown>[];
}

const other: PhaseMessage = { kind: "other" };

/** The message that an event sends. It may never leave: the writes before it can be lost in a crash. */
export const sentIn = (view: PaxosView, { name, args }: PropertyEvent): PhaseMessage =>
  name === "send" ? view.messageOf(args[1]) : other;

/** The message that an event delivers. Its arrival proves that the sender's earlier writes were durable. */
export const deliveredIn = (view: PaxosView, { name, args }: PropertyEvent): PhaseMessage =>
  name === "deliver" ? view.messageOf(args[1]) : other;
