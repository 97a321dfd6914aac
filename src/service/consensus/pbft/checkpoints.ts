import { clone, type NodeId, type Signed } from "../../../model/index.ts";
import type { Checkpoint } from "./messages.ts";
import { hasSigners, lowWatermark, multicast, type PbftIO, type PbftState, type Settings } from "./state.ts";
import { replicatedOf, storeCheckpoint, storeUnstable } from "./storage.ts";

/**
 * Maximum checkpoint signatures kept from one replica, so that a faulty replica can't fill the memory. See
 * `withinLimit`.
 */
const signaturesMax = 4;

/** Takes a checkpoint of the current state, and sends its signed digest to the other replicas. */
export const takeCheckpoint = (s: PbftState, io: PbftIO, settings: Settings): void => {
  const { executed: sequence, stable } = s;
  // A later checkpoint is already stable.
  if (sequence < stable.sequence) return;
  const { application, replies, forgotten } = s.replicated;
  const content = { application: settings.application.save(application), replies: new Map(replies), forgotten };
  const digest = settings.digestOf(content);
  if (sequence === stable.sequence && digest !== stable.digest) {
    // The local state is corrupt, for example after a disk error. Fetch the state that the quorum signed.
    io.note("has another state than a quorum after", sequence);
    s.executed = sequence - 1;
    return fetchState(s, io, settings);
  }
  s.snapshots.push({ sequence, content });
  if (sequence === stable.sequence) return storeCheckpoint(s, io);
  // Store the state before signing it. Once the checkpoint is stable, no new view orders the earlier batches again.
  storeUnstable(s, io, settings, { sequence, content });
  const checkpoint = io.sign<Checkpoint>({ sequence, digest });
  multicast(settings, io, { kind: "checkpoint", checkpoint });
  receiveCheckpoint(s, io, settings, checkpoint);
};

/** Whether a quorum has signed a checkpoint. The initial state needs no proof. */
export const isProven = (
  io: PbftIO,
  settings: Settings,
  { sequence, digest }: Checkpoint,
  proof: readonly Signed<Checkpoint>[],
): boolean =>
  sequence === 0
    ? digest === "" && proof.length === 0
    : hasSigners(settings, proof, settings.quorum) &&
      proof.every((one) => one.body.sequence === sequence && one.body.digest === digest && io.verify(one));

const signaturesOf = (all: readonly Signed<Checkpoint>[], { sequence, digest }: Checkpoint): Signed<Checkpoint>[] =>
  all.filter(({ body }) => body.sequence === sequence && body.digest === digest);

/**
 * Limits the checkpoint signatures that are kept from one replica. Those with the highest sequence numbers stay, so
 * that replayed older signatures can't displace them. A checkpoint that f + 1 replicas have signed really exists.
 * Signatures for such checkpoints count against a separate limit, so that signatures for invented, higher checkpoints
 * can't displace them either.
 */
const withinLimit = (all: readonly Signed<Checkpoint>[], signer: NodeId, { f }: Settings): Signed<Checkpoint>[] => {
  const own = all.filter((one) => one.signer === signer).sort((a, b) => a.body.sequence - b.body.sequence);
  const isReal = ({ body }: Signed<Checkpoint>): boolean => signaturesOf(all, body).length > f;
  return [
    ...all.filter((one) => one.signer !== signer),
    ...own.filter(isReal).slice(-signaturesMax),
    ...own.filter((one) => !isReal(one)).slice(-signaturesMax),
  ];
};

/** Counts a checkpoint signature. A checkpoint is stable once a quorum has signed it. */
export const receiveCheckpoint = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  checkpoint: Signed<Checkpoint>,
): void => {
  const { signer, body } = checkpoint;
  const { sequence, digest } = body;
  // A faulty replica may sign two digests for one number. Keep both, since either may be needed for the only proof.
  const isNew = signaturesOf(s.checkpoints, body).every((known) => known.signer !== signer);
  if (sequence <= s.stable.sequence || !isNew || !settings.replicas.includes(signer)) return;
  if (!io.verify(checkpoint)) return;
  s.checkpoints = withinLimit([...s.checkpoints, checkpoint], signer, settings);
  const proof = signaturesOf(s.checkpoints, body);
  if (proof.length >= settings.quorum) becomeStable(s, io, { sequence, digest }, proof);
};

/** Advances the stable checkpoint, and with it the watermarks. */
export const becomeStable = (
  s: PbftState,
  io: PbftIO,
  stable: Checkpoint,
  proof: readonly Signed<Checkpoint>[],
): void => {
  if (stable.sequence <= s.stable.sequence) return;
  s.stable = stable;
  s.proof = proof;
  s.proposed = Math.max(s.proposed, stable.sequence);
  forgetSlots(s);
  s.checkpoints = s.checkpoints.filter(({ body }) => body.sequence > stable.sequence);
  s.snapshots = s.snapshots.filter(({ sequence }) => sequence >= stable.sequence);
  // A replica that lags slightly catches up by itself. Otherwise a later progress report fetches the state.
  storeCheckpoint(s, io);
};

/** Deletes the slots up to the low watermark. */
const forgetSlots = (s: PbftState): void => {
  for (const sequence of s.slots.keys()) if (sequence <= lowWatermark(s)) s.slots.delete(sequence);
};

/** Requests the state of the stable checkpoint from f + 1 of its signers, of which at least one is correct. */
export const fetchState = (s: PbftState, io: PbftIO, { f }: Settings): void => {
  const others = s.proof.map(({ signer }) => signer).filter((signer) => signer !== io.self);
  for (const other of others.slice(0, f + 1))
    io.replicas.send(other, { kind: "fetch-state", sequence: s.stable.sequence });
};

/** Sends the state of a checkpoint to a replica that has fallen behind. */
export const sendState = (s: PbftState, io: PbftIO, to: NodeId, sequence: number): void => {
  const snapshot = s.snapshots.find((one) => one.sequence === sequence);
  if (snapshot !== undefined) io.replicas.send(to, { kind: "state", sequence, snapshot: snapshot.content });
};

/**
 * Updates the waiting requests after a state transfer. Executing a batch removes its requests from that list, but the
 * transfer skips batches. So this drops the requests that may have been executed: a client that still needs a reply
 * retries. The other requests need a new sequence number, unless a later batch contains them.
 */
const releaseSkipped = ({ waiting, slots, replicated: { replies, forgotten } }: PbftState): void => {
  const later = [...slots.values()].flatMap(({ order, batches }) =>
    order === null ? [] : (batches.get(order.body.digest)?.batch ?? []),
  );
  const ordered = new Set(later.map(({ body }) => `${body.client}:${body.timestamp}`));
  for (const [client, one] of waiting) {
    const { timestamp } = one.request.body;
    if (timestamp <= (replies.get(client)?.timestamp ?? forgotten)) waiting.delete(client);
    else one.isProposed &&= ordered.has(`${client}:${timestamp}`);
  }
};

/** Installs the state of the stable checkpoint. Its digest proves that it is correct, whichever replica sent it. */
export const receiveState = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  sequence: number,
  snapshot: unknown,
): void => {
  if (sequence !== s.stable.sequence || s.executed >= sequence || settings.digestOf(snapshot) !== s.stable.digest)
    return;
  const content = clone(snapshot);
  s.executed = sequence;
  s.replicated = replicatedOf(settings, content);
  s.snapshots = [{ sequence, content }];
  forgetSlots(s);
  storeCheckpoint(s, io);
  releaseSkipped(s);
  io.note("takes over the state of checkpoint", sequence);
};
