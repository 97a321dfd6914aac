import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import type { MessageLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import type { Cell, QuorumsView, Snapshot, TableView, Tone } from "../../../../tools/simulator/index.ts";
import type { FromAcceptor, ToAcceptor } from "./acceptor.ts";
import { type Ballot, noBallot, type Vote } from "./ballot.ts";
import { acceptorIds, acceptorNames, majority, ownerOf } from "./separate-roles.setup.ts";

export type PaxosMessage = ToAcceptor<string> | FromAcceptor<string> | (Vote<string> & { readonly kind?: undefined });

export const proposerTone = (node: NodeId): Tone => (node === 0 ? "blue" : "amber");
export const ballotTone = (ballot: Ballot): Tone => proposerTone(ownerOf(ballot));

const ballotIn = (m: PaxosMessage): Ballot => (m.kind === "accept" ? m.vote.ballot : m.ballot);
const voteText = ({ ballot, value }: Vote<string>): string => `${value} in ${ballot}`;

const textOf = (m: PaxosMessage): string => {
  switch (m.kind) {
    case "prepare":
      return `prepare(${m.ballot})`;
    case "accept":
      return `accept(${m.vote.ballot}, ${m.vote.value})`;
    case "promise":
      return `promise(${m.ballot}${m.accepted === null ? "" : `, ${voteText(m.accepted)}`})`;
    case "refuse":
      return `refuse(${m.ballot}, promised ${m.promised})`;
    case undefined:
      return `accepted(${m.ballot})`;
  }
};

export const paxosMessage = ({ data }: TraceEvent): MessageLabel => ({
  text: textOf(data as PaxosMessage),
  tone: ballotTone(ballotIn(data as PaxosMessage)),
  isReply: !["prepare", "accept"].includes((data as PaxosMessage).kind ?? ""),
});

/** What the acceptors have answered in one ballot. */
export interface BallotRecord {
  readonly ballot: Ballot;
  /** Undefined until phase 2. */
  value: string | undefined;
  readonly promised: Set<NodeId>;
  readonly accepted: Set<NodeId>;
  /** The acceptors that refused the request of phase 1. */
  readonly refusedPrepare: Set<NodeId>;
  /** The acceptors that refused the request of phase 2. */
  readonly refusedAccept: Set<NodeId>;
}

/** All ballots of a run, lowest first. */
export const ballotsOf = ({ events }: Snapshot): readonly BallotRecord[] => {
  const records = new Map<Ballot, BallotRecord>();
  /** The kind of the request that each acceptor is answering. */
  const asked = new Map<NodeId, PaxosMessage["kind"]>();
  for (const { kind, node = 0, data } of events) {
    const m = data as PaxosMessage;
    if (kind === "deliver") asked.set(node, m.kind);
    if (kind !== "send") continue;
    const ballot = ballotIn(m);
    const record = records.getOrInsertComputed(ballot, () => ({
      ballot,
      value: undefined,
      promised: new Set(),
      accepted: new Set(),
      refusedPrepare: new Set(),
      refusedAccept: new Set(),
    }));
    if (m.kind === "accept") record.value = m.vote.value;
    if (m.kind === "promise") record.promised.add(node);
    if (m.kind === "refuse") record[asked.get(node) === "accept" ? "refusedAccept" : "refusedPrepare"].add(node);
    if (m.kind === undefined) record.accepted.add(node);
  }
  return [...records.values()].sort((one, other) => one.ballot - other.ballot);
};

export const hasChosen = ({ accepted }: BallotRecord): boolean => accepted.size >= majority;

/** The distinct values that a majority has accepted in one ballot. */
export const chosenValues = (snapshot: Snapshot): readonly string[] => [
  ...new Set(ballotsOf(snapshot).flatMap((record) => (hasChosen(record) ? record.value! : []))),
];

export const promiseOf = (node: NodeId, { record }: Snapshot): Ballot =>
  record<Ballot>(node, "acceptor", "promised") ?? noBallot;

export const voteOf = (node: NodeId, { record }: Snapshot): Vote<string> | null =>
  record<Vote<string> | null>(node, "acceptor", "accepted") ?? null;

const nothing: Cell = { text: "–" };

const disks = (snapshot: Snapshot): TableView => {
  const promised = (node: NodeId): Cell => {
    const ballot = promiseOf(node, snapshot);
    return ballot === noBallot ? nothing : { text: `ballot ${ballot}`, tone: ballotTone(ballot) };
  };
  const accepted = (node: NodeId): Cell => {
    const vote = voteOf(node, snapshot);
    return vote === null ? nothing : { text: voteText(vote), tone: ballotTone(vote.ballot) };
  };
  return {
    kind: "table",
    title: "On the acceptors' disks",
    columns: acceptorNames,
    rows: [
      { name: "promised", cells: acceptorIds.map(promised) },
      { name: "accepted", cells: acceptorIds.map(accepted) },
    ],
  };
};

/**
 * Shows each majority that chose a value. It also shows the acceptors that promised the latest ballot, if that ballot
 * is higher than the first one in which a value was chosen.
 */
const quorums = (snapshot: Snapshot): readonly QuorumsView[] => {
  const ballots = ballotsOf(snapshot);
  const choices = ballots.filter(hasChosen);
  const setOf = (name: string, tone: Tone, nodes: ReadonlySet<NodeId>) => ({
    name,
    tone,
    members: [...nodes].map((node) => acceptorIds.indexOf(node)),
  });
  const chose = choices.map(({ ballot, value, accepted }) =>
    setOf(`chose ${value}, ballot ${ballot}`, value === choices[0]!.value ? ballotTone(ballot) : "bad", accepted),
  );
  const promises = ballots
    .filter(({ ballot, promised }) => promised.size > 0 && ballot > (choices[0]?.ballot ?? noBallot))
    .map(({ ballot, promised }) => setOf(`promised ballot ${ballot}`, ballotTone(ballot), promised));
  const sets = [...chose.slice(0, 1), ...promises.slice(-1), ...chose.slice(1)];
  return sets.length === 0 ? [] : [{ kind: "quorums", title: "Majorities", members: acceptorNames, sets }];
};

export const paxosPlace: NonNullable<Picture["place"]> = (lane) => ({
  as: acceptorNames.includes(lane) ? "disk" : "server",
});

/** Draws two proposers and three acceptors. */
export const paxosPicture: Picture = {
  legend: "A owns the odd ballots, and B the even ones. “cat in 1” is the value cat, accepted in ballot 1.",
  place: paxosPlace,
  message: paxosMessage,
  event: ({ kind, name, node = 0, data }) => {
    if (kind !== "call" && kind !== "answer") return null;
    const text = `${name === "decide" ? "decides" : "wants"} ${(data as [string])[0]}`;
    return { text, tone: name === "decide" ? "good" : proposerTone(node) };
  },
  views: (snapshot) => [disks(snapshot), ...quorums(snapshot)],
};
