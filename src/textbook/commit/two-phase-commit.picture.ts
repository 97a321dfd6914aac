import type { EventLabel, MessageLabel, Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import type { CommitFrame, Decision } from "./transaction.ts";
import { commitTones, twoPhaseCommitViews } from "./two-phase-commit.views.ts";

const lanes = ["coordinator", "bank A", "bank B"];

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
  views: (snapshot) =>
    twoPhaseCommitViews({ ...snapshot, names: lanes }).map((view) => ({
      ...view,
      title: "$100 from bank A to bank B",
    })),
};
