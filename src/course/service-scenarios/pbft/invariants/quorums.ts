import { equal, type NodeId } from "../../../../model/index.ts";
import {
  type ClientMessage,
  isClientMessage,
  type Reply,
  type Request,
} from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState } from "../../../../service/consensus/pbft/state.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/properties/property.ts";
import { verifySymbolically } from "../../../../tools/simulator/faults/adversary.ts";
import { timeoutsGrow } from "../../../textbook/byzantine/backoff.properties.ts";
import { forChanged, type Group, linksPath, messageOf, replicaAt } from "./group.ts";

/* Steps that need a quorum. These invariants count the messages that were really sent and received. */

/** A commit, or with `view` -1 a report that the batch was executed. */
interface Word {
  readonly from: NodeId;
  readonly view: number;
  readonly digest: string;
}

/** By sequence number. */
type Words = Map<number, Word[]>;

const note = (words: Words, { args }: PropertyEvent, from: NodeId): void => {
  const m = messageOf("commit", args) ?? messageOf("executed", args);
  if (m === undefined) return;
  const word = { from, view: m.kind === "commit" ? m.view : -1, digest: m.digest };
  const known = words.get(m.sequence) ?? [];
  if (!known.some((one) => one.from === from && one.view === word.view && one.digest === word.digest))
    words.set(m.sequence, [...known, word]);
};

/** The largest number of replicas that have committed a batch within the same view. */
const commitsInOneView = (words: readonly Word[]): number =>
  Math.max(0, ...words.map(({ view }) => (view < 0 ? 0 : words.filter((one) => one.view === view).length)));

/**
 * A replica executes only committed batches, as the paper's predicates `committed-local` and `committed` define them.
 */
export const executedIsCommitted = (group: Group): AnyProperty =>
  property<{ readonly sent: Words; readonly known: Words[]; readonly executed: number[] }>({
    id: "PBFT7",
    name: "Executed is committed",
    kind: "safety",
    text: "A correct replica executes a batch only with a quorum of commits of one view, or f + 1 reports that it was executed. So f + 1 correct replicas have prepared it in one view.",
    port: linksPath,
    init: ({ nodes }) => ({ sent: new Map(), known: nodes.map(() => new Map()), executed: nodes.map(() => 0) }),
    on({ sent, known }, event) {
      const { kind, node, args } = event;
      if (kind === "indication" && (args[0] as NodeId) < group.n) note(known[node]!, event, args[0] as NodeId);
      if (kind !== "request" || node === group.liar) return;
      note(known[node]!, event, node);
      note(sent, event, node);
    },
    inspect: ({ sent, known, executed }, look, report) =>
      forChanged(group, look, (s, node) => {
        for (let sequence = executed[node]! + 1; sequence <= s.executed; sequence++) {
          // Skip a sequence number without a slot, because a checkpoint covers it.
          const digest = s.slots.get(sequence)?.executedAs;
          if (digest == null) continue;
          report.premise();
          // A group of one replica sends no messages, so there are no commits to count.
          if (group.n === 1) continue;
          const about = (words: Words): readonly Word[] =>
            words.get(sequence)?.filter((one) => one.digest === digest) ?? [];
          const words = about(known[node]!);
          const reports = words.filter(({ view, from }) => view < 0 && from !== node).length;
          const commits = commitsInOneView(words);
          const prepared = commitsInOneView(about(sent));
          const executes = `process ${node} executes a batch under sequence number ${sequence}`;
          if (commits < group.quorum && reports <= group.f)
            report.violated(`${executes} with only ${commits} of ${group.quorum} commits in one view`, look.event);
          else if (prepared < group.quorum - Math.max(group.f, group.liarsMax))
            report.violated(`${executes} that only ${prepared} correct replicas have prepared in one view`, look.event);
        }
        executed[node] = s.executed;
      }),
  });

const isUrged = ({ n, f }: Group, s: PbftState, before: number, node: NodeId): boolean => {
  const urging = s.viewChanges.filter(({ signer, body }) => signer !== node && body.view >= s.view);
  const hasResigned = s.view === before + 1 && urging.some(({ signer }) => signer === before % n);
  return hasResigned || new Set(urging.map(({ signer }) => signer)).size > f;
};

/**
 * Faulty replicas cannot force a view change. Otherwise they could end every view, or lure a correct replica far ahead,
 * and so break liveness.
 */
export const noForcedViewChange = (group: Group): AnyProperty =>
  property<{ readonly views: number[]; isDelivery: boolean }>({
    id: "PBFT8",
    name: "No forced view change",
    kind: "safety",
    text: "Without a timeout, a correct replica asks for a later view only if f + 1 replicas or its primary do.",
    port: linksPath,
    init: ({ nodes }) => ({ views: nodes.map(() => 0), isDelivery: false }),
    on(s, { kind }) {
      if (kind !== "request") s.isDelivery = kind === "indication";
    },
    inspect(memory, look, report) {
      const { views, isDelivery } = memory;
      memory.isDelivery = false;
      forChanged(group, look, (s, node) => {
        const before = views[node]!;
        views[node] = s.view;
        if (s.view <= before) return;
        report.premise();
        if (isDelivery && !s.isInView && !isUrged(group, s, before, node))
          report.violated(
            `process ${node} leaves view ${before} for view ${s.view}, which too few have asked for`,
            look.event,
          );
      });
    },
  });

export const backoff = (group: Group): AnyProperty =>
  timeoutsGrow("PBFT12", linksPath, (look, node) => {
    const s = replicaAt(group, look, node);
    return s && { asked: s.view, progress: s.executed };
  });

interface Client {
  open: Request<unknown> | null;
  replies: { readonly from: NodeId; readonly reply: Reply<unknown> }[];
}

/** A client accepts a result only from f + 1 replicas. The client's module must be at the top of its stack. */
export const vouchedResults = ({ n, f }: Group): AnyProperty =>
  property<{ readonly clients: Client[] }>({
    id: "PBFT9",
    name: "Vouched results",
    kind: "safety",
    text: "A client ends a request only after f + 1 replicas have signed the same reply to it.",
    port: "replicas",
    init: ({ nodes }) => ({ clients: nodes.map(() => ({ open: null, replies: [] })) }),
    on({ clients }, { kind, node, args: [, message] }) {
      const m = message as ClientMessage<unknown, unknown>;
      if (kind !== "indication" || !isClientMessage(m) || m.kind !== "reply") return;
      const { signer: from, body: reply } = m.reply;
      const { open, replies } = clients[node]!;
      const isForOpen = reply.client === open?.client && reply.timestamp === open.timestamp;
      if (isForOpen && from < n && verifySymbolically(m.reply)) replies.push({ from, reply });
    },
    inspect({ clients }, look, report) {
      for (let node = Math.max(n, look.node ?? n); node <= (look.node ?? clients.length - 1); node++) {
        const client = clients[node]!;
        const state = look.state(node, "") as { readonly open: { readonly body: Request<unknown> } | null } | undefined;
        const open = state?.open?.body ?? null;
        if (state === undefined || open?.timestamp === client.open?.timestamp) continue;
        const { replies, open: ended } = client;
        Object.assign(client, { open, replies: [] });
        if (ended === null) continue;
        report.premise();
        const signersOf = ({ outcome }: Reply<unknown>): number =>
          new Set(replies.filter(({ reply }) => equal(reply.outcome, outcome)).map(({ from }) => from)).size;
        if (!replies.some(({ reply }) => signersOf(reply) > f))
          report.violated(`process ${node} ends its request without ${f + 1} equal replies`, look.event);
      }
    },
  });
