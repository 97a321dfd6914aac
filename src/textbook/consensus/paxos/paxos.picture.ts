import type { MessageLabel, Picture } from "../../../lesson/index.ts";
import { majorityOf, type TraceEvent } from "../../../model/index.ts";
import type { Cell, QuorumsView, Snapshot, TableView, Tone } from "../../../simulate/index.ts";
import type { FromAcceptor, ToAcceptor } from "./acceptor.ts";
import { type Ballot, noBallot, type Vote } from "./ballot.ts";

type Message = ToAcceptor<string> | FromAcceptor<string> | (Vote<string> & { readonly kind?: undefined });

const nodes = [0, 1, 2];
const acceptors = nodes.map((node) => `acceptor ${node + 1}`);

/**
 * The first and the last process also propose. Each proposer has a lane of its own, next to the lane of its acceptor.
 */
const proposerLane = (node: number): number => (node === 0 ? 0 : acceptors.length + 1);
const proposerOf = (ballot: Ballot): number => ballot % nodes.length;
const proposerTone = (node: number): Tone => (node === 0 ? "blue" : "amber");
const toneOf = (ballot: Ballot): Tone => proposerTone(proposerOf(ballot));

const voteText = ({ ballot, value }: Vote<string>): string => `${value} in ${ballot}`;

const messageLabel = ({ data, node = 0, peer = 0 }: TraceEvent): MessageLabel | null => {
  const m = data as Message;
  const ballot = m.kind === "accept" ? m.vote.ballot : m.ballot;
  const request = { tone: toneOf(ballot), from: proposerLane(node), to: peer + 1 };
  const reply = { tone: toneOf(ballot), from: node + 1, to: proposerLane(peer) };
  switch (m.kind) {
    case "prepare":
      return { ...request, text: `prepare(${ballot})` };
    case "accept":
      return { ...request, text: `accept(${ballot}, ${m.vote.value})` };
    case "promise":
      return { ...reply, text: `promise(${ballot}${m.accepted === null ? "" : `, ${voteText(m.accepted)}`})` };
    case "refuse":
      return { ...reply, text: `refuse(${ballot}, promised ${m.promised})` };
    case undefined:
      return peer === proposerOf(ballot) ? { ...reply, text: `accepted(${ballot})` } : null;
  }
};

const nothing: Cell = { text: "–" };

const disks = ({ record }: Snapshot): TableView => {
  const promised = (node: number): Cell => {
    const ballot = record<Ballot>(node, "acceptor", "promised") ?? noBallot;
    return ballot === noBallot ? nothing : { text: `ballot ${ballot}`, tone: toneOf(ballot) };
  };
  const accepted = (node: number): Cell => {
    const vote = record<Vote<string> | null>(node, "acceptor", "accepted") ?? null;
    return vote === null ? nothing : { text: voteText(vote), tone: toneOf(vote.ballot) };
  };
  return {
    kind: "table",
    title: "On the acceptors' disks",
    columns: acceptors,
    rows: [
      { name: "promised", cells: nodes.map(promised) },
      { name: "accepted", cells: nodes.map(accepted) },
    ],
  };
};

/**
 * Shows each majority that chose a value. It also shows the acceptors that promised the latest ballot, if that ballot
 * is higher than the first one in which a value was chosen.
 */
const quorums = ({ events }: Snapshot): readonly QuorumsView[] => {
  const sends = (kind: Message["kind"]) =>
    events.flatMap((one) =>
      one.kind === "send" && (one.data as Message).kind === kind
        ? { ...(one.data as Vote<string>), node: one.node! }
        : [],
    );
  const setOf = (kind: Message["kind"], ballot: Ballot, name: string) => {
    const members = [...new Set(sends(kind).flatMap((one) => (one.ballot === ballot ? one.node : [])))];
    return { name, tone: toneOf(ballot), members };
  };
  const votes = sends(undefined).filter(({ ballot }, at, all) => all.findIndex((one) => one.ballot === ballot) === at);
  const [first, ...later] = votes
    .map((vote) => ({ ...vote, set: setOf(undefined, vote.ballot, `chose ${vote.value}, ballot ${vote.ballot}`) }))
    .filter(({ set }) => set.members.length >= majorityOf(nodes.length));
  const latest = Math.max(noBallot, ...sends("promise").map(({ ballot }) => ballot));
  const sets = [
    ...(first === undefined ? [] : [first.set]),
    ...(latest > (first?.ballot ?? noBallot) ? [setOf("promise", latest, `promised ballot ${latest}`)] : []),
    ...later.map(({ set, value }) => (value === first!.value ? set : { ...set, tone: "bad" as const })),
  ];
  return sets.length === 0 ? [] : [{ kind: "quorums", title: "Majorities", members: acceptors, sets }];
};

/** Draws three Paxos processes as two proposers and three acceptors. */
export const paxosPicture: Picture = {
  lanes: ["proposer A", ...acceptors, "proposer B"],
  legend:
    "“cat in 3” is the value cat, accepted in ballot 3. A shares a machine with acceptor 1, and B with acceptor 3. Only the proposer's copy of “accepted” is drawn.",
  message: messageLabel,
  event: ({ kind, name, node = 0, data }) => {
    if (kind !== "call" && kind !== "answer") return null;
    const text = `${name === "decide" ? "decides" : "wants"} ${(data as [string])[0]}`;
    return { text, tone: name === "decide" ? "good" : proposerTone(node), lane: proposerLane(node) };
  },
  views: (snapshot) => [disks(snapshot), ...quorums(snapshot)],
};
