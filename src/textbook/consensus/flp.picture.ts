import type { MessageLabel, Picture } from "../../lesson/index.ts";
import { majorityOf, type TraceEvent } from "../../model/index.ts";
import type { ListsView, Snapshot } from "../../simulate/index.ts";
import type { Vote } from "./paxos/ballot.ts";
import { paxosPicture } from "./paxos.picture.ts";

/**
 * While no acceptor has accepted, either proposer can win with a higher ballot. The lesson delivers each request to all
 * acceptors at once, so it never shows a value that only a minority has accepted.
 */
const outcomes = ({ names, record, events }: Snapshot): ListsView => {
  const votes = names.flatMap((_, node) => record<Vote<string> | null>(node, "acceptor", "accepted") ?? []);
  const items = events
    .filter(({ kind }) => kind === "call")
    .map(({ data, node }) => ({ text: (data as readonly [string])[0], tone: node === 0 ? "blue" : "amber" }) as const)
    .filter(({ text }) => votes.filter(({ value }) => value !== text).length < majorityOf(names.length));
  const name = items.length > 1 ? "bivalent" : "settled";
  return { kind: "lists", title: "Can still be decided", rows: [{ name, items }] };
};

/** The third process only accepts. Its messages stand for those of all acceptors, which get the same at the same time. */
const acceptor = 2;
const proposerLane = (node: number): number => 2 * node;

const messageLabel = (send: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  const { node = 0, peer = 0 } = send;
  const { kind, ballot } = send.data as { readonly kind?: string; readonly ballot: number };
  const isRequest = kind === "prepare" || kind === "accept";
  const [proposer, other] = isRequest ? [node, peer] : [peer, node];
  if (other !== acceptor || proposer === acceptor) return null;
  // The picture of Paxos labels only the “accepted” that goes to the owner of the ballot.
  const label = paxosPicture.message!(kind === undefined ? { ...send, peer: ballot % 3 } : send, before)!;
  const lane = proposerLane(proposer);
  return isRequest ? { ...label, from: lane, to: 1 } : { ...label, from: 1, to: lane };
};

/** Draws Paxos with all acceptors on one lane, and the values that can still be decided. */
export const flpPicture: Picture = {
  lanes: ["proposer A", "3 acceptors", "proposer B"],
  legend:
    "Each arrow stands for three messages, one per acceptor. The number in it is the ballot. “Bivalent” means that both values can still be decided.",
  message: messageLabel,
  event: (event, ...context) => {
    const label = event.node === acceptor ? null : paxosPicture.event!(event, ...context);
    return label && { ...label, lane: proposerLane(event.node!) };
  },
  views: (snapshot) => [outcomes(snapshot), paxosPicture.views!(snapshot)[0]!],
};
