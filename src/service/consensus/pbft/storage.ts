import type { Checkpoint, Order } from "./messages.ts";
import {
  type PbftIO,
  type PbftState,
  primaryOf,
  type Replicated,
  type Settings,
  type Slot,
  type Snapshot,
  type StoredEntry,
  slotAt,
} from "./state.ts";

/** Logs an order or a certificate. The runtime delays the following messages until it is durable. */
export const store = (slot: Slot, io: PbftIO, entry: StoredEntry): void => {
  slot.storedAt ??= io.disk.log.end;
  io.disk.log.append(entry);
};

/** Stores the view, before this replica sends any message of it. */
export const storeView = ({ view, isInView, lastView, newView, stable, proof }: PbftState, io: PbftIO): void =>
  io.disk.view.set({ view, isInView, lastView, newView, stable, proof });

/** Stores the stable checkpoint once its state is available, and truncates the log before it. */
export const storeCheckpoint = (s: PbftState, io: PbftIO): void => {
  const { stable, proof, snapshots, slots } = s;
  const snapshot = snapshots.find(({ sequence }) => sequence === stable.sequence);
  // Store at least the new watermarks. Otherwise a restart would drop this replica's votes between them.
  if (snapshot === undefined) return storeView(s, io);
  io.disk.checkpoint.set({ stable, proof, content: snapshot.content });
  let first = io.disk.log.end;
  for (const { storedAt } of slots.values()) if (storedAt !== null && storedAt < first) first = storedAt;
  io.disk.log.cutBefore(first);
  const { unstable } = io.disk;
  unstable.cutBefore(unstable.end - snapshots.filter(({ sequence }) => sequence > stable.sequence).length);
};

/**
 * Stores a checkpoint that this replica is about to sign. After a restart, the replica begins from this checkpoint and
 * does not execute the batches before it again. So the digests of those batches are stored too: a lagging replica may
 * need this replica's report that they were executed.
 */
export const storeUnstable = (s: PbftState, io: PbftIO, { checkpointEvery }: Settings, snapshot: Snapshot): void => {
  const executed = new Map<number, string>();
  for (const { sequence, executedAs } of s.slots.values())
    if (executedAs !== null && sequence > snapshot.sequence - checkpointEvery) executed.set(sequence, executedAs);
  io.disk.unstable.append({ ...snapshot, executed });
};

/** Rebuilds the replicated state from the content of a checkpoint. */
export const replicatedOf = ({ application }: Settings, content: unknown): Replicated => {
  const { application: saved, replies, forgotten } = content as Replicated;
  return { application: application.restore(saved), replies: new Map(replies), forgotten };
};

/**
 * Restores the checkpoints, the view and this replica's votes from disk. Commits are not stored, so the other replicas
 * resend theirs.
 */
export const recover = (s: PbftState, io: PbftIO, settings: Settings): void => {
  const { checkpoint, view, log } = io.disk;
  if (view.value !== null) Object.assign(s, view.value, { workingView: view.value.lastView });
  if (checkpoint.value !== null) {
    const { stable, proof, content } = checkpoint.value;
    if (stable.sequence >= s.stable.sequence) Object.assign(s, { stable, proof });
    s.snapshots = [{ sequence: stable.sequence, content }];
  }
  recoverUnstable(s, io, settings);
  const latest = s.snapshots.at(-1);
  if (latest !== undefined)
    Object.assign(s, { executed: latest.sequence, replicated: replicatedOf(settings, latest.content) });
  s.proposed = s.stable.sequence;
  for (let index = log.first; index < log.end; index++) recoverEntry(s, io, settings, log.at(index), index);
  recoverExecuted(s, io, settings);
};

const recoverExecuted = (s: PbftState, io: PbftIO, settings: Settings): void => {
  const { unstable } = io.disk;
  for (let index = unstable.first; index < unstable.end; index++)
    for (const [sequence, digest] of unstable.at(index).executed ?? []) {
      const slot = slotAt(s, settings, sequence);
      if (slot !== null) slot.executedAs = digest;
    }
};

const recoverUnstable = (s: PbftState, io: PbftIO, { digestOf }: Settings): void => {
  const { unstable } = io.disk;
  for (let index = unstable.first; index < unstable.end; index++) {
    const { sequence, content } = unstable.at(index);
    if (sequence <= (s.snapshots.at(-1)?.sequence ?? 0)) continue;
    s.snapshots.push({ sequence, content });
    if (sequence > s.stable.sequence) s.checkpoints.push(io.sign<Checkpoint>({ sequence, digest: digestOf(content) }));
  }
};

const recoverEntry = (s: PbftState, io: PbftIO, settings: Settings, entry: StoredEntry, index: number): void => {
  const { order } = entry.kind === "accepted" ? entry : entry.certificate;
  const { view, sequence, digest } = order.body;
  const slot = slotAt(s, settings, sequence);
  if (slot === null) return;
  slot.storedAt ??= index;
  const isPresent = view === s.view && s.isInView;
  if (entry.kind === "accepted") {
    slot.batches.set(digest, { batch: entry.batch, isGenuine: true });
    if (!isPresent) return;
    Object.assign(slot, { order, isAccepted: true });
    s.proposed = Math.max(s.proposed, sequence);
    if (primaryOf(settings, view) !== io.self)
      slot.prepares = [io.sign<Order>({ phase: "prepare", view, sequence, digest })];
  } else {
    slot.certificate = entry.certificate;
    if (!isPresent) return;
    Object.assign(slot, { isPrepared: true, prepares: [...entry.certificate.prepares] });
    slot.commits = [{ from: io.self, view, digest }];
  }
};
