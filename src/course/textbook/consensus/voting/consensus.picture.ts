import type { NodeId } from "../../../../model/index.ts";
import type { Picture } from "../../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView, Tone } from "../../../../tools/simulator/index.ts";
import type { Voting } from "./one-shot-voting.ts";

export const values: readonly string[] = ["cat", "dog"];

export const toneOf = (value: string): Tone => (value === "cat" ? "blue" : "amber");

export const voterOf = (node: NodeId, { state }: Snapshot): Voting["state"] =>
  state<Voting["state"] | undefined>(node, "") ?? { votes: [], decision: null };

export const voteOf = (node: NodeId, snapshot: Snapshot): string | null => voterOf(node, snapshot).votes[node] ?? null;

const viewsOf = (snapshot: Snapshot, quorum: number): readonly StateView[] => {
  const { names } = snapshot;
  const nodes = [...names.keys()];
  const sets = values
    .map((name) => ({ name, tone: toneOf(name), members: nodes.filter((node) => voteOf(node, snapshot) === name) }))
    .filter(({ members }, at) => at === 0 || members.length > 0);
  const counted = sets.map(({ name, tone }) => ({
    name: `${name} votes seen`,
    cells: nodes.map((node): Cell => {
      const count = voterOf(node, snapshot).votes.filter((vote) => vote === name).length;
      return { text: `${count}`, tone: count < quorum ? "plain" : tone };
    }),
  }));
  const decided = nodes.map((node): Cell => {
    const { decision } = voterOf(node, snapshot);
    return decision === null
      ? { text: snapshot.isUp(node) ? "–" : "down" }
      : { text: decision, tone: toneOf(decision) };
  });
  return [
    {
      kind: "table",
      title: `A decision needs ${quorum} of ${names.length} votes`,
      columns: names,
      rows: [...counted, { name: "decided", cells: decided }],
    },
    { kind: "quorums", title: "Who voted for what", members: names, sets, framed: [] },
  ];
};

/** Draws servers that vote once. */
export const votingPicture = (quorum: number): Picture => ({
  legend: "Each server votes for the first value that it sees, and sends its vote to all others.",
  message: ({ data }) => {
    const { vote } = data as { readonly vote: string };
    return { text: `vote ${vote}`, tone: toneOf(vote) };
  },
  event: ({ kind, data }) => {
    if (kind !== "call" && kind !== "answer") return null;
    const [value] = data as [string];
    return { text: `${kind === "call" ? "proposes" : "decides"} ${value}`, tone: toneOf(value) };
  },
  views: (snapshot) => viewsOf(snapshot, quorum),
});
