import type { TraceEvent } from "../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture } from "../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import type { CommitFrame, Decision } from "./transaction.ts";
import { commitTones, twoPhaseCommitViews } from "./two-phase-commit.views.ts";
import type { Phase } from "./two-phase-participant.ts";

const lanes = ["coordinator", "bank A", "bank B"];

export const banks: readonly number[] = [1, 2];

const openingBalance = 500;

export const phaseOf = (bank: number, { state }: Snapshot): Phase =>
  state<{ readonly phase: Phase } | undefined>(bank, "each[1]")?.phase ?? "init";

const dollarsAt = (bank: number, snapshot: Snapshot): number =>
  openingBalance + (phaseOf(bank, snapshot) === "commit" ? (bank === 1 ? -100 : 100) : 0);

/** A bank's balance changes when it commits. */
export const balanceOf = (bank: number, snapshot: Snapshot): Cell => ({
  text: `$${dollarsAt(bank, snapshot)}`,
  tone: ({ init: "plain", ready: "amber", ...commitTones } as const)[phaseOf(bank, snapshot)],
});

const balancesView = (snapshot: Snapshot): StateView => {
  const total = banks.reduce((sum, bank) => sum + dollarsAt(bank, snapshot), 0);
  const isOff = total !== banks.length * openingBalance;
  // While a bank is undecided, its account is locked, so no customer sees the wrong total.
  const isFinal = banks.every((bank) => /commit|abort/.test(phaseOf(bank, snapshot)));
  const sum: Cell = isOff && !isFinal ? { text: "pending" } : { text: `$${total}`, tone: isOff ? "bad" : "plain" };
  const cells = [...banks.map((bank) => balanceOf(bank, snapshot)), sum];
  return {
    kind: "table",
    title: "The accounts",
    columns: [...lanes.slice(1), "total"],
    rows: [{ name: "balance", cells }],
  };
};

const messageLabel = ({ data }: TraceEvent): MessageLabel => {
  const frame = data as CommitFrame;
  switch (frame.kind) {
    case "prepare":
      return { text: "prepare", tone: "blue" };
    case "vote":
      return { text: frame.vote, tone: commitTones[frame.vote] };
    case "decide":
      return { text: frame.decision, tone: commitTones[frame.decision] };
    case "acknowledge":
      return { text: "done", tone: "plain" };
    case "ask":
      return { text: "outcome?", tone: "amber" };
    case "undecided":
      return { text: "don't know", tone: "amber" };
  }
};

const eventLabel = ({ kind, name, node, data }: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  if (kind === "call" && name === "commit") return { text: "transfer $100", tone: "blue" };
  if (kind !== "answer" || name !== "decide") return null;
  // A process that restarts reports its decision again.
  if (before.some((one) => one.kind === kind && one.name === name && one.node === node)) return null;
  const [, decision] = data as readonly [number, Decision];
  return { text: node === 0 ? `decides ${decision}` : `${decision}s`, tone: commitTones[decision] };
};

/** Draws one transaction as a transfer between two banks. */
export const twoPhaseCommitPicture: Picture = {
  lanes,
  legend:
    "To commit is to make a change final, and to abort is to undo it. While a bank holds its locks, no other transfer can use the account.",
  message: messageLabel,
  event: eventLabel,
  role: (lane, snapshot) =>
    lane > 0 && phaseOf(lane, snapshot) === "ready" ? { text: "in doubt", tone: "amber" } : null,
  views: (snapshot) => [
    balancesView(snapshot),
    ...twoPhaseCommitViews({ ...snapshot, names: lanes }).map((view) => ({
      ...view,
      title: "$100 from bank A to bank B",
    })),
  ],
};
