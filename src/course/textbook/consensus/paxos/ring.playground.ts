/* Two proposers and three acceptors in a ring. The lessons on Paxos and on FLP share it. */

import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import {
  calls,
  type Deed,
  type Picture,
  type PlaygroundRun,
  type Request,
} from "../../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView } from "../../../../tools/simulator/index.ts";
import { type Ballot, noBallot, type Vote } from "./ballot.ts";
import {
  type BallotRecord,
  ballotsOf,
  ballotTone,
  chosenValues,
  hasChosen,
  type PaxosMessage,
  paxosMessage,
  paxosPicture,
  paxosPlace,
  promiseOf,
  proposerTone,
  voteOf,
} from "./paxos.picture.ts";
import { A, acceptorIds, acceptorNames, B, majority } from "./separate-roles.setup.ts";

interface ProposerState {
  readonly phase: "rests" | "prepares" | "asks";
  readonly ballot: Ballot;
  readonly promises: readonly unknown[];
  readonly vote: Vote<string> | null;
}

const ballotsShownMax = 5;

const wishOf = (node: NodeId): string => (node === 0 ? "cat" : "dog");

export const decisionOf = (node: NodeId, { state }: Snapshot): string | undefined =>
  state<{ readonly chosen: { readonly value: string } | null } | undefined>(node, "learner")?.chosen?.value;

export const paxosRole = (node: NodeId, snapshot: Snapshot): Cell => {
  if (acceptorIds.includes(node)) {
    const promised = promiseOf(node, snapshot);
    return { text: promised === noBallot ? "no promise" : `promised ${promised}` };
  }
  const decision = decisionOf(node, snapshot);
  if (decision !== undefined) return { text: `decided ${decision}`, tone: "good" };
  const state = snapshot.state<ProposerState | undefined>(node, "proposer");
  return { text: state?.phase === "asks" ? `proposes ${state.vote!.value}` : `wants ${wishOf(node)}` };
};

export const paxosFace = (node: NodeId, snapshot: Snapshot): Cell => {
  if (acceptorIds.includes(node)) {
    const vote = voteOf(node, snapshot);
    return vote === null
      ? { text: "–" }
      : { text: vote.value, detail: `in ${vote.ballot}`, tone: ballotTone(vote.ballot) };
  }
  const { ballot = noBallot, promises = [] } = snapshot.state<ProposerState | undefined>(node, "proposer") ?? {};
  const tone = proposerTone(node);
  if (ballot === noBallot) return { text: node === 0 ? "A" : "B", tone };
  return { text: `ballot ${ballot}`, detail: "●".repeat(promises.length).padEnd(majority, "○"), tone };
};

const answerOf = (record: BallotRecord, node: NodeId): Cell => {
  if (record.accepted.has(node))
    return { text: record.value!, tone: hasChosen(record) ? "good" : ballotTone(record.ballot) };
  if (record.refusedAccept.has(node) || record.refusedPrepare.has(node)) return { text: "refused" };
  return { text: record.promised.has(node) ? "promised" : "–" };
};

const views = (snapshot: Snapshot): readonly StateView[] => {
  const chosen = chosenValues(snapshot);
  const rows = ballotsOf(snapshot)
    .slice(-ballotsShownMax)
    .map((record) => ({
      name: `ballot ${record.ballot}${hasChosen(record) ? " ✔" : ""}`,
      cells: acceptorIds.map((node) => answerOf(record, node)),
    }));
  const line: Cell =
    chosen.length === 0
      ? { text: "no value yet" }
      : { text: chosen.join(" and "), tone: chosen.length > 1 ? "bad" : "good" };
  return [
    { kind: "lines", title: "Chosen: accepted by a majority in one ballot", lines: [line] },
    ...(rows.length === 0
      ? []
      : [{ kind: "table", title: "The latest ballots", columns: acceptorNames, rows } as const]),
  ];
};

const details = ({ data }: TraceEvent): string => {
  const m = data as PaxosMessage;
  switch (m.kind) {
    case "prepare":
      return `Phase 1: “Promise to refuse all ballots below ${m.ballot}.”`;
    case "promise":
      return `“I promise. ${m.accepted === null ? "I have accepted nothing" : `I last accepted ${m.accepted.value}, in ballot ${m.accepted.ballot}`}.”`;
    case "accept":
      return `Phase 2: “Accept ${m.vote.value} in ballot ${m.vote.ballot}.”`;
    case "refuse":
      return `“Ballot ${m.ballot} is too low: I have promised ballot ${m.promised}.”`;
    case undefined:
      return `“I have accepted ${m.value} in ballot ${m.ballot}.”`;
  }
};

const picture: Picture = {
  legend:
    "An acceptor shows the value that it last accepted, and in which ballot. The dots in a proposer are the promises that it has collected.",
  place: paxosPlace,
  message: paxosMessage,
  event: (event, ...context) => {
    const m = event.data as PaxosMessage;
    if (event.kind === "send" && m.kind === "prepare" && event.peer === acceptorIds[0])
      return { text: `starts ballot ${m.ballot}`, tone: ballotTone(m.ballot) };
    return event.kind === "call" ? null : paxosPicture.event!(event, ...context);
  },
  role: paxosRole,
  views,
};

/** The buttons that start a ballot. */
export const ballotRequests: readonly Request[] = [A, B].map((at) => {
  const node = at === A ? 0 : acceptorIds.length + 1;
  return {
    text: `${at === A ? "A" : "B"}: start a ballot`,
    at,
    move: calls(at, "propose", wishOf(node)),
    whyNot: (snapshot) => (decisionOf(node, snapshot) === undefined ? "" : "This proposer has already decided."),
  };
});

/** What both playgrounds have in common. Acceptor 1 is the nearest to both proposers, and acceptor 3 the farthest. */
export const ringRun = (delayMs: number): PlaygroundRun => ({
  picture,
  clients: [A, B],
  face: paxosFace,
  details,
  delayMs: (from, to) => delayMs * (0.8 + 0.1 * (acceptorIds.includes(from) ? from : to)),
});

export const startsBallot = (at: string): Deed => ({ kind: "request", at });

export const waitsForDecision: Deed = { kind: "wait", until: "decides" };
