import type { NodeId } from "../../../model/index.ts";
import type { Cell, Snapshot, StateView, Tone } from "../../../tools/simulator/index.ts";
import type { CommitVote, Decision } from "./transaction.ts";
import type { Phase } from "./two-phase-participant.ts";

/** A vote has the colour of the outcome that it asks for. */
export const commitTones: { readonly [word in CommitVote | Decision]: Tone } = {
  yes: "teal",
  commit: "good",
  no: "purple",
  abort: "purple",
};

export const nothing: Cell = { text: "–" };
export const held: Cell = { text: "held", tone: "amber" };
const cellOf = (word: CommitVote | Decision): Cell => ({ text: word, tone: commitTones[word] });

type Column = { readonly [row in "vote" | "outcome" | "locks"]: Cell };

const coordinatorColumn = ({ events }: Snapshot, transaction: number): Column => {
  const decisions = events.flatMap(({ kind, name, node, data }) =>
    kind === "answer" && name === "decide" && node === 0 ? [data as readonly [number, Decision]] : [],
  );
  const decision = decisions.findLast(([number]) => number === transaction)?.[1];
  return { vote: nothing, outcome: decision === undefined ? nothing : cellOf(decision), locks: nothing };
};

/** What a participant has voted and knows in a transaction. */
export const participantColumn = ({ state, entries }: Snapshot, transaction: number, node: NodeId): Column => {
  const module = `each[${transaction}]`;
  const { phase = "init", vote = null } =
    state<{ readonly phase: Phase; readonly vote: CommitVote | null } | undefined>(node, module) ?? {};
  const logged = entries<{ readonly phase: Phase }>(node, module, "log");
  const hasPromised = phase === "ready" || phase === "commit" || logged.some((one) => one.phase === "ready");
  const voted = hasPromised ? cellOf("yes") : vote === "no" && phase === "abort" ? cellOf("no") : nothing;
  if (phase === "commit" || phase === "abort")
    return { vote: voted, outcome: cellOf(phase), locks: { text: "released" } };
  return {
    vote: voted,
    outcome: phase === "ready" ? { text: "in doubt", tone: "amber" } : nothing,
    locks: logged.length > 0 ? held : nothing,
  };
};

/** What each process has voted and knows in the coordinator's latest transaction. */
export const twoPhaseCommitViews = (snapshot: Snapshot): readonly StateView[] => {
  const call = snapshot.events.findLast(({ kind, name }) => kind === "call" && name === "commit");
  const [transaction] = (call?.data ?? [1]) as readonly [number];
  const columns = snapshot.names.map((_, node) =>
    node === 0 ? coordinatorColumn(snapshot, transaction) : participantColumn(snapshot, transaction, node),
  );
  const rows = (["vote", "outcome", "locks"] as const).map((name) => ({
    name,
    cells: columns.map((one) => one[name]),
  }));
  return [{ kind: "table", title: `Transaction ${transaction}`, columns: snapshot.names, rows }];
};
