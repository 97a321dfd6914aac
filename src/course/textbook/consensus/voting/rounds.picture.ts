/* Paxos in the words of the lesson on consensus. Proposer A shares the lane of s1, and proposer B that of s3. */
import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import { type MessageLabel, type Picture, withSketch } from "../../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, TableView } from "../../../../tools/simulator/index.ts";
import { ballotsOf, hasChosen, type PaxosMessage, voteOf } from "../paxos/paxos.picture.ts";
import { acceptorIds } from "../paxos/separate-roles.setup.ts";
import { seatSketch, toneOf } from "./consensus.picture.ts";
import { serversOf } from "./voting.setup.ts";

const lanes = serversOf(acceptorIds.length);
const laneOf = (node: NodeId = 0): number => Math.min(2, Math.max(0, node - 1));

const labelOf = ({ data }: TraceEvent): MessageLabel => {
  const m = data as PaxosMessage;
  if (m.kind === "prepare") return { text: "your last vote?", tone: "plain" };
  if (m.kind === "accept")
    return { text: `vote ${m.vote.value} in round ${m.vote.ballot}`, tone: toneOf(m.vote.value) };
  if (m.kind === undefined) return { text: "voted", tone: toneOf(m.value), isReply: true };
  const vote = m.kind === "promise" ? m.accepted : null;
  return {
    text: vote ? `${vote.value}, in round ${vote.ballot}` : "none",
    tone: vote ? toneOf(vote.value) : "plain",
    isReply: true,
  };
};

const roundsView = (snapshot: Snapshot): TableView => ({
  kind: "table",
  title: "The votes of each round (2 needed)",
  columns: lanes,
  rows: ballotsOf(snapshot).map((record) => ({
    name: `round ${record.ballot}${hasChosen(record) ? " ✔" : ""}`,
    cells: acceptorIds.map((node): Cell => {
      if (record.accepted.has(node)) return { text: record.value!, tone: toneOf(record.value!) };
      return { text: snapshot.isUp(node) ? "–" : "?" };
    }),
  })),
});

/** A server's latest vote. */
export const roundsFace = (lane: number, snapshot: Snapshot): Cell | null => {
  const vote = voteOf(acceptorIds[lane]!, snapshot);
  return vote && { text: vote.value, detail: `round ${vote.ballot}`, tone: toneOf(vote.value) };
};

export const roundsPicture: Picture = withSketch(
  {
    lanes,
    processes: acceptorIds,
    legend: "A server shows its latest vote. The others can't know how s2 has voted.",
    place: () => ({ as: "server" }),
    message: (send) => ({ ...labelOf(send), from: laneOf(send.node), to: laneOf(send.peer) }),
    event: ({ kind, node, peer, data }) => {
      const m = data as PaxosMessage;
      const lane = laneOf(node);
      if (kind === "send" && m.kind === "prepare" && peer === acceptorIds[0])
        return { text: `starts round ${m.ballot}`, tone: "plain", lane };
      const [value = ""] = kind === "answer" ? (data as [string]) : [];
      return value === "" ? null : { text: `decides ${value}`, tone: toneOf(value), lane };
    },
    views: (snapshot) => [roundsView(snapshot)],
  },
  seatSketch,
);
