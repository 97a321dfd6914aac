// Replicas with one known bug each. They run the correct module and undo one of its checks from outside.
// scripts/build/changed-modules.ts names the line of the protocol that each of them undoes.

import type { NodeId, Signed } from "../../../model/index.ts";
import { becomeStable } from "../../../service/consensus/pbft/checkpoints.ts";
import { isReplicaMessage, type ReplicaMessage } from "../../../service/consensus/pbft/messages.ts";
import { advance, fitsNewView } from "../../../service/consensus/pbft/normal-case.ts";
import { type PbftReplica, replicaModule } from "../../../service/consensus/pbft/replica.ts";
import {
  forgetOrder,
  type PbftIO,
  type PbftState,
  type Settings,
  type Slot,
  type Vote,
} from "../../../service/consensus/pbft/state.ts";
import { countViewChange, isAuthentic, isStale } from "../../../service/consensus/pbft/view-change.ts";

export type PbftBug =
  | "quorum-2f"
  | "view-change-without-certificates"
  | "new-view-forgets"
  | "counts-any-vote"
  | "second-pre-prepare"
  | "checkpoint-without-quorum";

type Fault = (settings: Settings) => PbftReplica<unknown, unknown>;

type Handler = (s: PbftState, io: PbftIO, ...args: readonly never[]) => void;

/** Wraps every handler. `step` runs the correct handler. */
const aroundEachStep =
  (around: (s: PbftState, io: PbftIO, settings: Settings, step: (io: PbftIO) => void) => void): Fault =>
  (settings) => {
    const correct = replicaModule<unknown, unknown>(settings);
    const wrap =
      (handler: Handler): Handler =>
      (s, io, ...args) =>
        around(s, io, settings, (changedIO) => handler(s, changedIO, ...args));
    const wrapAll = <Table extends object>(table: Table): Table =>
      Object.fromEntries(Object.entries(table).map(([name, handler]) => [name, wrap(handler)])) as Table;
    const { request, replicas, timer } = correct.upon;
    return {
      ...correct,
      start: wrap(correct.start!),
      settled: wrap(correct.settled!),
      upon: { request: wrapAll(request), replicas: wrapAll(replicas), timer: wrapAll(timer) },
    };
  };

/** Wraps the handler for well-formed messages of replicas. `deliver` runs the correct handler. */
const aroundDelivery =
  (
    around: (s: PbftState, io: PbftIO, settings: Settings, m: ReplicaMessage<unknown>, deliver: () => void) => void,
  ): Fault =>
  (settings) => {
    const correct = replicaModule<unknown, unknown>(settings);
    const deliver = (s: PbftState, io: PbftIO, from: NodeId, m: ReplicaMessage<unknown>): void => {
      const deliverCorrectly = (): void => correct.upon.replicas.deliver(s, io, from, m);
      if (settings.replicas.includes(from) && isReplicaMessage(m)) around(s, io, settings, m, deliverCorrectly);
      else deliverCorrectly();
    };
    return { ...correct, upon: { ...correct.upon, replicas: { deliver } } };
  };

const smallQuorum: Fault = (settings) => replicaModule({ ...settings, quorum: 2 * settings.f });

/** Signs its view changes without their certificates, so the next view does not re-propose the prepared batches. */
const omitsCertificates: Fault = aroundEachStep((_s, io, _settings, step) => {
  const sign = (body: object): Signed<object> => io.sign("prepared" in body ? { ...body, prepared: [] } : body);
  step(Object.create(io, { sign: { value: sign } }));
});

/** Accepts every authentic view change, alone or inside a new view, without looking at its certificates. */
const trustsCertificates: Fault = aroundDelivery((s, io, settings, m, deliver) => {
  if (m.kind === "view-change" && !isStale(s, m.change) && isAuthentic(io, settings, m.change))
    return countViewChange(s, io, settings, m.change);
  if (m.kind !== "new-view") return deliver();
  // Pretend that the enclosed view changes were counted before, because the correct handler then skips verifying them.
  const counted = s.viewChanges;
  s.viewChanges = [...counted, ...m.newView.body.changes.filter((change) => isAuthentic(io, settings, change))];
  deliver();
  s.viewChanges = counted;
});

/**
 * Rewrites the votes of a slot so that all name the batch that the primary ordered. Returns whether any vote changed.
 */
const relabelVotes = (slot: Slot): boolean => {
  if (slot.order === null) return false;
  const { digest } = slot.order.body;
  const differs = (vote: Vote): boolean => vote.digest !== digest;
  if (!slot.prepares.some(({ body }) => differs(body)) && !slot.commits.some(differs)) return false;
  slot.prepares = slot.prepares.map((one) => (differs(one.body) ? { ...one, body: { ...one.body, digest } } : one));
  slot.commits = slot.commits.map((commit) => ({ ...commit, digest }));
  return true;
};

const countsAnyVote: Fault = aroundEachStep((s, io, settings, step) => {
  step(io);
  for (const slot of s.slots.values()) if (relabelVotes(slot)) advance(s, io, settings, slot);
});

/** Forgets the order that it has accepted when another one arrives for the same view and sequence number. */
const acceptsSecondOrder: Fault = aroundDelivery((s, _io, _settings, m, deliver) => {
  if (m.kind === "pre-prepare" && fitsNewView(s, m.order.body)) {
    const { view, sequence, digest } = m.order.body;
    const slot = s.slots.get(sequence);
    if (slot?.order?.body.view === view && slot.order.body.digest !== digest) forgetOrder(slot, view + 1);
  }
  deliver();
});

/** Makes a checkpoint stable with the first signature, which may be its own. */
const trustsOneCheckpoint: Fault = aroundEachStep((s, io, _settings, step) => {
  step(io);
  for (const checkpoint of s.checkpoints) becomeStable(s, io, checkpoint.body, [checkpoint]);
});

/** The faulty replicas, by the name of their bug. */
export const faultyReplicas: { readonly [Bug in PbftBug]: Fault } = {
  "quorum-2f": smallQuorum,
  "new-view-forgets": omitsCertificates,
  "view-change-without-certificates": trustsCertificates,
  "counts-any-vote": countsAnyVote,
  "second-pre-prepare": acceptsSecondOrder,
  "checkpoint-without-quorum": trustsOneCheckpoint,
};
