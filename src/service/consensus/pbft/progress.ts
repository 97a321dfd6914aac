import type { NodeId } from "../../../model/index.ts";
import { fetchState } from "./checkpoints.ts";
import type { Progress } from "./messages.ts";
import { missingDigests } from "./normal-case.ts";
import { multicast, type PbftIO, type PbftState, primaryOf, type Settings, type Slot, slotsOf } from "./state.ts";

/** Maximum sequence numbers whose messages are resent for one progress report. */
const againMax = 16;
/**
 * Maximum catch-up requests served for each replica in one `progressMs`. A faulty replica could otherwise ask without
 * end.
 */
const helpMax = 32;

/**
 * The number of progress reports after which an idle view counts as working, which resets the view-change timeout. A
 * new view is often idle for a moment, until its clients retry. If such a short pause were enough for a reset, the
 * timeout would never grow beyond the message delays.
 */
const idleReportsMin = 16;

/** Counts a catch-up request of a replica, and returns whether it is within `helpMax`. */
export const mayHelp = (s: PbftState, replica: NodeId): boolean => {
  const count = s.helped.get(replica) ?? 0;
  s.helped.set(replica, count + 1);
  return count < helpMax;
};

/**
 * Reports this replica's progress, at the start and periodically, because links lose messages when a connection closes
 * or a process crashes. Also repeats its own pending requests and its view change.
 */
export const reportProgress = (s: PbftState, io: PbftIO, settings: Settings): void => {
  const { view, isInView, stable, executed } = s;
  multicast(settings, io, { kind: "progress", progress: { view, isInView, stable: stable.sequence, executed } });
  if (executed < stable.sequence && s.reported.get(io.self) === executed) fetchState(s, io, settings);
  for (const slot of s.slots.values())
    for (const digest of missingDigests(slot, settings))
      multicast(settings, io, { kind: "fetch-batch", sequence: slot.sequence, digest });
  const own = s.viewChanges.find(({ signer, body }) => signer === io.self && body.view === view);
  if (!isInView && own !== undefined) multicast(settings, io, { kind: "view-change", change: own });
  s.reported.set(io.self, executed);
  s.helped.clear();
  s.idleReports = isInView && !s.isTiming ? Math.min(s.idleReports + 1, idleReportsMin) : 0;
  if (s.idleReports === idleReportsMin) s.workingView = s.lastView;
  io.timers.progress.set(settings.progressMs);
};

/** Handles a progress report. If the sender has not advanced since its last one, resends the messages that it lacks. */
export const receiveProgress = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  from: NodeId,
  { view, isInView, stable, executed }: Progress,
): void => {
  const isStuck = s.reported.get(from) === executed;
  s.reported.set(from, executed);
  if (s.isInView && s.newView !== null && (view < s.view || (view === s.view && !isInView)))
    io.replicas.send(from, { kind: "new-view", newView: s.newView });
  if (!isStuck) return;
  if (stable < s.stable.sequence)
    for (const checkpoint of s.proof) io.replicas.send(from, { kind: "checkpoint", checkpoint });
  const own = s.checkpoints.filter(({ signer, body }) => signer === io.self && body.sequence > stable);
  for (const checkpoint of own) io.replicas.send(from, { kind: "checkpoint", checkpoint });
  const missing = slotsOf(s).filter(({ sequence }) => sequence > executed);
  for (const { sequence, executedAs: digest } of missing.slice(0, againMax))
    if (digest !== null) io.replicas.send(from, { kind: "executed", sequence, digest });
  if (s.isInView && isInView && view === s.view) sendSlots(io, settings, from, missing.slice(0, againMax));
};

/** Resends this replica's messages for some slots. */
const sendSlots = (io: PbftIO, settings: Settings, to: NodeId, slots: readonly Slot[]): void => {
  for (const { sequence, order, isAccepted, isPrepared, prepares, batches } of slots) {
    if (order === null || !isAccepted) continue;
    const { view, digest } = order.body;
    const { batch } = batches.get(digest)!;
    if (to !== primaryOf(settings, view)) io.replicas.send(to, { kind: "pre-prepare", order, batch });
    const own = prepares.find(({ signer }) => signer === io.self);
    if (own !== undefined) io.replicas.send(to, { kind: "prepare", order: own });
    if (isPrepared) io.replicas.send(to, { kind: "commit", view, sequence, digest });
  }
};

/** Sends a batch to a replica that lacks it. */
export const sendBatch = (s: PbftState, io: PbftIO, to: NodeId, sequence: number, digest: string): void => {
  const known = s.slots.get(sequence)?.batches.get(digest);
  if (known !== undefined) io.replicas.send(to, { kind: "batch", sequence, batch: known.batch });
};
