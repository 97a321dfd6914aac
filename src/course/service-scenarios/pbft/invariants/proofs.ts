import type { Signed } from "../../../../model/index.ts";
import type {
  Batch,
  Checkpoint,
  NewView,
  Order,
  PreparedCertificate,
  ViewChange,
} from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState, Slot } from "../../../../service/consensus/pbft/state.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/properties/property.ts";
import { verifySymbolically } from "../../../../tools/simulator/faults/adversary.ts";
import { simulatedDigest } from "../../../textbook/byzantine/simulated-digest.ts";
import { forChanged, type Group, linksPath, messageOf } from "./group.ts";

/*
 * A second implementation of the checks on proofs. An invariant that called the protocol's own checks would share their
 * bugs.
 */

/** Messages don't change, so each is examined once. */
const once = <T extends object, R>(examine: (value: T) => R): ((value: T) => R) => {
  const results = new WeakMap<T, R>();
  return (value) => {
    const known = results.get(value);
    if (known !== undefined) return known;
    const result = examine(value);
    results.set(value, result);
    return result;
  };
};

const areDistinct = (values: readonly number[]): boolean => values.every((value, at) => values.indexOf(value) === at);
const signersOf = (all: readonly Signed<unknown>[]): readonly number[] => all.map(({ signer }) => signer);
const digestOf = once<Batch<unknown>, string>(simulatedDigest);
const isGenuine = once<Batch<unknown>, boolean>((batch) =>
  batch.every((request) => request.signer === request.body.client && verifySymbolically(request)),
);

const startOf = ({ changes }: NewView): number => Math.max(...changes.map(({ body }) => body.stable.sequence));

/**
 * Whether a new view orders the right batch for each sequence number: the batch that was prepared in the latest view,
 * or the empty batch if none was prepared.
 */
const followsCertificates = (newView: NewView): boolean => {
  const start = startOf(newView);
  const prepared = newView.changes.flatMap(({ body }) => body.prepared.map(({ order }) => order.body));
  const end = Math.max(start, ...prepared.map(({ sequence }) => sequence));
  const follows = ({ body }: Signed<Order>, at: number): boolean => {
    const rivals = prepared.filter(({ sequence }) => sequence === body.sequence);
    const latest = Math.max(...rivals.map(({ view }) => view));
    if (body.view !== newView.view || body.sequence !== start + 1 + at) return false;
    if (rivals.length === 0) return body.digest === simulatedDigest([]);
    return rivals.some(({ view, digest }) => view === latest && digest === body.digest);
  };
  return newView.orders.length === end - start && newView.orders.every(follows);
};

export interface Checks {
  readonly isByReplica: (one: Signed<unknown>) => boolean;
  readonly isIn: (phase: Order["phase"], one: Signed<Order>) => boolean;
  readonly isCertificate: (certificate: PreparedCertificate) => boolean;
  readonly isStable: (checkpoint: Checkpoint, proof: readonly Signed<Checkpoint>[]) => boolean;
  readonly isViewChange: (change: Signed<ViewChange>) => boolean;
  readonly isNewView: (newView: Signed<NewView>) => boolean;
}

export const checksOf = ({ n, quorum, windowSizeMax }: Group): Checks => {
  const isByReplica = (one: Signed<unknown>): boolean => verifySymbolically(one) && one.signer >= 0 && one.signer < n;
  const isQuorum = (all: readonly Signed<unknown>[]): boolean =>
    all.length >= quorum && all.every(isByReplica) && areDistinct(signersOf(all));
  const isIn = (phase: Order["phase"], one: Signed<Order>): boolean =>
    isByReplica(one) && one.body.phase === phase && (one.signer === one.body.view % n) === (phase === "pre-prepare");
  const isCertificate = once(({ order, prepares }: PreparedCertificate): boolean => {
    const { view, sequence, digest } = order.body;
    const matches = ({ body }: Signed<Order>): boolean =>
      body.view === view && body.sequence === sequence && body.digest === digest;
    const areVotes = prepares.every((one) => isIn("prepare", one) && matches(one));
    return isIn("pre-prepare", order) && areVotes && isQuorum([order, ...prepares]);
  });
  const isStable = ({ sequence, digest }: Checkpoint, proof: readonly Signed<Checkpoint>[]): boolean =>
    sequence === 0 ||
    (isQuorum(proof) && proof.every(({ body }) => body.sequence === sequence && body.digest === digest));
  const isViewChange = once((change: Signed<ViewChange>): boolean => {
    const { view, stable, proof, prepared } = change.body;
    const fits = ({ order: { body } }: PreparedCertificate): boolean =>
      body.view < view && body.sequence > stable.sequence && body.sequence <= stable.sequence + windowSizeMax;
    const areValid = prepared.every((one) => isCertificate(one) && fits(one));
    const isOneEach = areDistinct(prepared.map(({ order }) => order.body.sequence));
    return isByReplica(change) && isStable(stable, proof) && areValid && isOneEach;
  });
  const isNewView = once((newView: Signed<NewView>): boolean => {
    const { view, changes, orders } = newView.body;
    const isSigned =
      isByReplica(newView) && newView.signer === view % n && orders.every((one) => isIn("pre-prepare", one));
    const isAskedFor = isQuorum(changes) && changes.every((one) => one.body.view === view && isViewChange(one));
    return isSigned && isAskedFor && followsCertificates(newView.body);
  });
  return { isByReplica, isIn, isCertificate, isStable, isViewChange, isNewView };
};

const flawOfOrder = (s: PbftState, { order, sequence }: Slot, checks: Checks): string | null => {
  if (order === null) return null;
  const { view, digest } = order.body;
  if (!checks.isIn("pre-prepare", order) || order.body.sequence !== sequence) return "an order that no primary signed";
  if (s.isInView && view !== s.view) return "an order of another view";
  if (s.newView === null || view !== s.newView.body.view) return view > s.lastView ? "an order of a future view" : null;
  const again = s.newView.body.orders.find(({ body }) => body.sequence === sequence);
  const fits = again === undefined ? sequence > startOf(s.newView.body) : again.body.digest === digest;
  return fits ? null : "an order that contradicts the start of its view";
};

const flawOfSlot = (s: PbftState, slot: Slot, checks: Checks): string | null => {
  const { sequence, certificate, prepares, batches } = slot;
  if (certificate !== null && !(checks.isCertificate(certificate) && certificate.order.body.sequence === sequence))
    return "an invalid certificate";
  for (const one of prepares)
    if (!checks.isIn("prepare", one) || one.body.sequence !== sequence) return "a prepare that no backup signed";
  for (const [digest, known] of batches) {
    if (digestOf(known.batch) !== digest) return "a batch under another one's digest";
    const isTrusted = known.isGenuine || (slot.isAccepted && slot.order?.body.digest === digest);
    if (isTrusted && !isGenuine(known.batch)) return "a trusted request that its client did not sign";
  }
  return flawOfOrder(s, slot, checks);
};

/** Why a view change is not valid. */
const flawOfChange = (change: Signed<ViewChange>, checks: Checks): string => {
  const { stable, proof, prepared } = change.body;
  if (!checks.isByReplica(change)) return "no replica signed it";
  if (!checks.isStable(stable, proof)) return `it has no valid proof of the stable checkpoint ${stable.sequence}`;
  const claim = prepared.find((one) => !checks.isCertificate(one));
  if (claim === undefined) return "its certificates repeat a sequence number, or lie outside its views or its window";
  return `it claims that sequence number ${claim.order.body.sequence} is prepared, without a quorum of matching signatures`;
};

/** What a replica holds without a valid proof, or null. */
export const flawOf = (s: PbftState, checks: Checks, { windowSizeMax }: Group): string | null => {
  if (!checks.isStable(s.stable, s.proof)) return `the stable checkpoint ${s.stable.sequence} without a valid proof`;
  if (!s.checkpoints.every(checks.isByReplica)) return "a checkpoint that no replica signed";
  const change = s.viewChanges.find((one) => !checks.isViewChange(one));
  if (change !== undefined)
    return `an invalid view change of process ${change.signer} for view ${change.body.view}: ${flawOfChange(change, checks)}`;
  if (s.newView !== null && !checks.isNewView(s.newView)) return `an invalid start of view ${s.newView.body.view}`;
  if (s.isInView && s.view !== (s.newView?.body.view ?? 0)) return `no proof that view ${s.view} has started`;
  for (const slot of s.slots.values()) {
    const isInWindow =
      slot.sequence > Math.min(s.stable.sequence, s.executed) && slot.sequence <= s.stable.sequence + windowSizeMax;
    const flaw = isInWindow ? flawOfSlot(s, slot, checks) : "a slot outside its watermarks";
    if (flaw !== null) return `${flaw}, at sequence number ${slot.sequence}`;
  }
  return null;
};

/**
 * A correct replica accepts nothing without a valid proof, whatever faulty replicas send. All other lemmas assume this.
 */
export const validProofs = (group: Group): AnyProperty => {
  const checks = checksOf(group);
  return property<object>({
    id: "PBFT5",
    name: "Valid proofs",
    kind: "safety",
    text: "Every order, certificate, checkpoint, view change and new view that a correct replica accepts or sends is valid.",
    port: linksPath,
    init: () => ({}),
    on(_s, { kind, node, args, event }, report) {
      const change = kind === "request" && node !== group.liar ? messageOf("view-change", args)?.change : undefined;
      if (change !== undefined && !checks.isViewChange(change))
        report.violated(
          `process ${node} sends an invalid view change for view ${change.body.view}: ${flawOfChange(change, checks)}`,
          event,
        );
    },
    inspect: (_s, look, report) =>
      forChanged(group, look, (s, node) => {
        if (s.slots.size > 0) report.premise();
        const flaw = flawOf(s, checks, group);
        if (flaw !== null) report.violated(`process ${node} holds ${flaw}`, look.event);
      }),
  });
};
