import type { NodeId } from "../../../../model/index.ts";
import type { ViewChange } from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState, StoredEntry } from "../../../../service/consensus/pbft/state.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/properties/property.ts";
import {
  bindingVotes,
  type Cast,
  isBinding,
  recordVotes,
  type VoteLedger,
} from "../../../textbook/byzantine/vote-ledger.properties.ts";
import { forChanged, type Group, isForBatch, linksPath, messageOf, replicaPath, type Vote, votesIn } from "./group.ts";

/** Adds a vote to the list under a key, and returns the list. */
const filed = <Key>(lists: Map<Key, Cast<Vote>[]>, subject: Key, cast: Cast<Vote>): readonly Cast<Vote>[] => {
  const list = lists.get(subject) ?? [];
  if (!list.some(({ node, key }) => node === cast.node && key === cast.key)) list.push(cast);
  lists.set(subject, list);
  return list;
};

/**
 * A correct replica votes for one batch per view and sequence number. That is why two quorums can't prepare different
 * batches in one view.
 */
export const oneVote = ({ liar }: Group): AnyProperty =>
  property<{ readonly ledger: VoteLedger<Vote>; readonly subjects: Map<string, Cast<Vote>[]> }>({
    id: "PBFT3",
    name: "One vote",
    kind: "safety",
    text: "A correct replica supports at most one batch for a view and a sequence number, even if it restarts.",
    port: linksPath,
    init: () => ({ ledger: new Map(), subjects: new Map() }),
    on({ ledger, subjects }, event, report) {
      if (event.node === liar) return;
      for (const cast of recordVotes(ledger, event, votesIn)) {
        const { view, sequence, digest } = cast.vote;
        if (!isForBatch(cast.vote)) continue;
        report.premise();
        const others = filed(subjects, `${cast.node}/${view}/${sequence}`, cast);
        const other = others.find((one) => isBinding(ledger, one) && one.vote.digest !== digest);
        if (other !== undefined)
          report.violated(
            `process ${cast.node} supports two batches for sequence number ${sequence} in view ${view}`,
            other.event,
            cast.event,
          );
      }
    },
  });

/** Describes what a replica has lost although this vote promised to keep it, or returns null. */
const lostOf = (s: PbftState, { phase, view, sequence, digest }: Vote): string | null => {
  if (s.view < view) return `is back in view ${s.view}`;
  if (phase === "view-change") return s.stable.sequence < sequence ? "has lost its stable checkpoint" : null;
  if (phase === "checkpoint")
    return sequence < s.stable.sequence || s.snapshots.some((one) => one.sequence === sequence)
      ? null
      : "has lost the state";
  // A pre-prepare promises nothing, because it is sent before it is on disk.
  if (sequence <= s.stable.sequence || phase === "pre-prepare") return null;
  const slot = s.slots.get(sequence);
  if (slot?.batches.has(digest) !== true) return "does not have the batch";
  if (s.view === view && slot.order?.body.digest !== digest) return "does not have the order";
  if (phase === "prepare") return null;
  const certified = slot.certificate?.order.body;
  const isCertified =
    certified !== undefined && (certified.view > view || (certified.view === view && certified.digest === digest));
  return isCertified ? null : "does not have the certificate";
};

/** Whether a restart would lose the batch or the certificate behind a vote. */
const isCutOff = (s: PbftState, log: readonly StoredEntry[], { phase, view, sequence, digest }: Vote): boolean => {
  if (sequence <= s.stable.sequence || (phase !== "prepare" && phase !== "commit")) return false;
  return !log.some((entry) => {
    const { body } = entry.kind === "accepted" ? entry.order : entry.certificate.order;
    if (body.sequence !== sequence) return false;
    return phase === "prepare" ? body.digest === digest : entry.kind === "prepared" && body.view >= view;
  });
};

/** Whether a later vote promises everything that an earlier vote did. */
const implies = (later: Vote, earlier: Vote): boolean =>
  later.phase === earlier.phase &&
  later.view > earlier.view &&
  (later.phase === "view-change"
    ? later.sequence >= earlier.sequence
    : later.sequence === earlier.sequence && later.digest === earlier.digest);

const isOmitted = ({ stable, prepared }: ViewChange, { phase, view, sequence }: Vote): boolean =>
  phase === "commit" &&
  sequence > stable.sequence &&
  !prepared.some(({ order: { body } }) => body.sequence === sequence && body.view >= view);

const textOf = ({ phase, view, sequence }: Vote): string => {
  if (phase === "view-change") return `a view change for view ${view}`;
  return phase === "checkpoint"
    ? `checkpoint ${sequence}`
    : `a ${phase} for sequence number ${sequence} in view ${view}`;
};

/**
 * A faulty replica may assemble a certificate from the votes that were sent, and present it in any later view. So each
 * voter must keep the data that the later view would need: the batch, its own certificate, or the state of a
 * checkpoint.
 */
export const keptPromises = (group: Group): AnyProperty =>
  property<{
    readonly ledger: VoteLedger<Vote>;
    readonly open: Map<NodeId, readonly Cast<Vote>[]>;
    readonly logStarts: Map<NodeId, number>;
  }>({
    id: "PBFT4",
    name: "Promises are kept",
    kind: "safety",
    text: "Until a later checkpoint is stable, a correct replica keeps the batch, certificate or state behind each vote, and reports its certificates in view changes. It never returns to an earlier view.",
    port: linksPath,
    init: () => ({ ledger: new Map(), open: new Map(), logStarts: new Map() }),
    on({ ledger, open }, event, report) {
      const { node, kind, args } = event;
      if (node === group.liar) return;
      for (const cast of recordVotes(ledger, event, votesIn)) {
        const votes = open.get(cast.node) ?? [];
        const later = votes.find(({ vote }) => vote.view > cast.vote.view);
        if (kind === "request" && isForBatch(cast.vote) && later !== undefined)
          report.violated(
            `process ${node} sends ${textOf(cast.vote)} after ${textOf(later.vote)}`,
            later.event,
            event.event,
          );
        open.set(cast.node, [...votes.filter(({ vote }) => !implies(cast.vote, vote)), cast]);
      }
      // A crash may also undo a stable checkpoint, so check all of the replica's binding votes again.
      if (kind === "crash") open.set(node, bindingVotes(ledger, node));
      const change = kind === "request" ? messageOf("view-change", args)?.change.body : undefined;
      const omitted = change && open.get(node)?.find(({ vote }) => isOmitted(change, vote));
      if (omitted)
        report.violated(
          `process ${node} sent ${textOf(omitted.vote)}, and its view change omits that batch`,
          omitted.event,
          event.event,
        );
    },
    inspect: ({ open, logStarts }, look, report) =>
      forChanged(group, look, (s, node) => {
        const votes = open.get(node) ?? [];
        if (votes.length > 0) report.premise();
        const log = look.log(node, replicaPath, "log");
        const isCut = log !== undefined && log.first !== (logStarts.get(node) ?? 0);
        if (isCut) logStarts.set(node, log.first);
        for (const { vote, event } of votes) {
          const isLost = isCut && isCutOff(s, log.entries as readonly StoredEntry[], vote);
          const lost = isLost ? "has cut it from its log" : lostOf(s, vote);
          if (lost !== null)
            return report.violated(`process ${node} sent ${textOf(vote)}, and ${lost}`, event, look.event);
        }
        const isOver = ({ vote }: Cast<Vote>): boolean =>
          vote.sequence < s.stable.sequence && vote.phase !== "view-change";
        if (votes.some(isOver))
          open.set(
            node,
            votes.filter((cast) => !isOver(cast)),
          );
      }),
  });

/**
 * Looks for a conflict among the votes for one sequence number: `enough` commits in one view, and a vote in a later
 * view for another batch.
 */
const conflictIn = (votes: readonly Cast<Vote>[], enough: number) => {
  const byKey = new Map<string, Cast<Vote>[]>();
  for (const cast of votes) if (cast.vote.phase === "commit") filed(byKey, cast.key, cast);
  // It suffices to take the earliest view with enough commits. A later view either chooses the same batch or conflicts
  // with that earliest view.
  const [commits] = [...byKey.values()]
    .filter(({ length }) => length >= enough)
    .sort((a, b) => a[0]!.vote.view - b[0]!.vote.view);
  if (commits === undefined) return undefined;
  const chosen = commits[0]!.vote;
  const rival = votes.find(({ vote }) => vote.view > chosen.view && vote.digest !== chosen.digest);
  return rival && { rival, commits };
};

/**
 * The lemma behind agreement: once quorum − f correct replicas have sent commits for a batch in one view, no later view
 * may support another batch. Some replica may already have executed the batch, because the faulty replicas can add
 * their commits.
 */
export const chosenForGood = ({ quorum, f, liar }: Group): AnyProperty =>
  property<{ readonly ledger: VoteLedger<Vote>; readonly sequences: Map<number, Cast<Vote>[]> }>({
    id: "PBFT6",
    name: "Chosen for good",
    kind: "safety",
    text: "Once f + 1 correct replicas have prepared a batch in one view, no correct replica supports another batch for that number in a later view.",
    port: linksPath,
    init: () => ({ ledger: new Map(), sequences: new Map() }),
    on({ ledger, sequences }, event, report) {
      if (event.node === liar) return;
      for (const cast of recordVotes(ledger, event, votesIn)) {
        if (!isForBatch(cast.vote)) continue;
        const votes = filed(sequences, cast.vote.sequence, cast);
        if (votes.length > 1) report.premise();
        // A conflict needs two different batches, and most sequence numbers only ever have one.
        if (votes.every(({ vote }) => vote.digest === cast.vote.digest)) continue;
        const conflict = conflictIn(
          votes.filter((one) => isBinding(ledger, one)),
          quorum - f,
        );
        if (conflict === undefined) continue;
        const { rival, commits } = conflict;
        return report.violated(
          `process ${rival.node} sends ${textOf(rival.vote)}, although another batch may have been committed in view ${commits[0]!.vote.view}`,
          ...commits.map((one) => one.event),
          rival.event,
        );
      }
    },
  });
