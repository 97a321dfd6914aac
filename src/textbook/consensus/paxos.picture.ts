import type { Cell, MessageLabel, Picture, QuorumsView, Snapshot, TableView, Tone } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import type { FromAcceptor, ToAcceptor } from "./paxos/acceptor.ts";
import { type Ballot, noBallot, type Vote } from "./paxos/ballot.ts";

type Message = ToAcceptor<string> | FromAcceptor<string> | (Vote<string> & { readonly kind?: undefined });

const nodes = [0, 1, 2];
const acceptors = nodes.map((node) => `acceptor ${node + 1}`);

/** The processes 0 and 1 propose. Their lanes lie on both sides of the acceptors. */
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
      return { ...reply, text: `refuse(${ballot})` };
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

/** The acceptors that accepted A's value, and those that made a promise to B. */
const quorums = ({ events }: Snapshot): readonly QuorumsView[] => {
  const setOf = (kind: Message["kind"], proposer: number, nameOf: (m: Vote<string>) => string) => {
    const sends = events.filter(({ kind: what, data, peer }) => {
      const m = data as Vote<string> & Message;
      return what === "send" && m.kind === kind && peer === proposer && proposerOf(m.ballot) === proposer;
    });
    const members = sends.map(({ node }) => node!);
    return sends
      .slice(0, 1)
      .map(({ data }) => ({ name: nameOf(data as never), tone: proposerTone(proposer), members }));
  };
  const sets = [
    ...setOf(undefined, 0, (vote) => `accepted ${voteText(vote)}`),
    ...setOf("promise", 1, ({ ballot }) => `promised ballot ${ballot}`),
  ];
  return sets.length === 0 ? [] : [{ kind: "quorums", title: "Majorities", members: acceptors, sets }];
};

/** Draws three Paxos processes as two proposers and three acceptors. */
export const paxosPicture: Picture = {
  lanes: ["proposer A", ...acceptors, "proposer B"],
  legend:
    "Time goes down. “cat in 3” is the value cat, accepted in ballot 3. Each role has its own line. Copies of “accepted” for other processes are not drawn.",
  message: messageLabel,
  event: ({ kind, name, node = 0, data }) => {
    if (kind !== "call" && kind !== "answer") return null;
    const text = `${name === "decide" ? "decides" : "wants"} ${(data as [string])[0]}`;
    return { text, tone: name === "decide" ? "good" : proposerTone(node), lane: proposerLane(node) };
  },
  views: (snapshot) => [disks(snapshot), ...quorums(snapshot)],
};
