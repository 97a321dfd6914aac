import { clone, type NodeId, type Signed } from "../../model/index.ts";
import type { Checkpoint } from "./messages.ts";
import { hasSigners, lowWatermark, multicast, type PbftIO, type PbftState, type Settings } from "./state.ts";
import { replicatedOf, storeCheckpoint } from "./storage.ts";

/** Signatures of checkpoints that are kept for each replica, so that a faulty one can't fill the memory. */
const signaturesMax = 4;

/** Signs the state that this replica has now. */
export const takeCheckpoint = (s: PbftState, io: PbftIO, settings: Settings): void => {
  const { executed: sequence, stable } = s;
  // The others are ahead, and agree on a later state.
  if (sequence < stable.sequence) return;
  const { application, replies, forgotten } = s.replicated;
  const content = { application: settings.application.save(application), replies: new Map(replies), forgotten };
  const digest = settings.digestOf(content);
  if (sequence === stable.sequence && digest !== stable.digest) {
    // As after a disk error: the state of the others replaces this one.
    io.note("has another state than a quorum after", sequence);
    s.executed = sequence - 1;
    return fetchState(s, io, settings);
  }
  s.snapshots.push({ sequence, content });
  if (sequence === stable.sequence) return storeCheckpoint(s, io);
  // The signature promises this state to others. Once it is stable, no new view orders the batches before it again.
  io.disk.unstable.append({ sequence, content });
  const checkpoint = io.sign<Checkpoint>({ sequence, digest });
  multicast(settings, io, { kind: "checkpoint", checkpoint });
  receiveCheckpoint(s, io, settings, checkpoint);
};

/** Whether signatures of a quorum stand behind one checkpoint. The initial state needs none. */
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

/** A checkpoint that a quorum signed is stable: what lies before it is not needed any more. */
export const receiveCheckpoint = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  checkpoint: Signed<Checkpoint>,
): void => {
  const { sequence, digest } = checkpoint.body;
  const isNew = s.checkpoints.every(({ signer, body }) => signer !== checkpoint.signer || body.sequence !== sequence);
  if (sequence <= s.stable.sequence || !isNew || !settings.replicas.includes(checkpoint.signer)) return;
  if (!io.verify(checkpoint)) return;
  // The highest ones stay, so that replays of older signatures can't displace them.
  const ofSigner = [...s.checkpoints.filter(({ signer }) => signer === checkpoint.signer), checkpoint];
  s.checkpoints = [
    ...s.checkpoints.filter(({ signer }) => signer !== checkpoint.signer),
    ...ofSigner.sort((a, b) => a.body.sequence - b.body.sequence).slice(-signaturesMax),
  ];
  const proof = s.checkpoints.filter(({ body }) => body.sequence === sequence && body.digest === digest);
  if (proof.length >= settings.quorum) becomeStable(s, io, { sequence, digest }, proof);
};

/** Moves the window. A replica that has not executed so far asks for the state. */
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
  // A replica that is only a little behind gets there by itself. Otherwise its next report of progress asks for the state.
  storeCheckpoint(s, io);
};

/** Forgets the sequence numbers that are over. */
export const forgetSlots = (s: PbftState): void => {
  for (const sequence of s.slots.keys()) if (sequence <= lowWatermark(s)) s.slots.delete(sequence);
};

/** Asks f + 1 of those who signed the stable checkpoint for its state: one of them is correct. */
export const fetchState = (s: PbftState, io: PbftIO, { f }: Settings): void => {
  const others = s.proof.map(({ signer }) => signer).filter((signer) => signer !== io.self);
  for (const other of others.slice(0, f + 1))
    io.replicas.send(other, { kind: "fetch-state", sequence: s.stable.sequence });
};

/** Another replica fell behind. */
export const sendState = (s: PbftState, io: PbftIO, to: NodeId, sequence: number): void => {
  const snapshot = s.snapshots.find((one) => one.sequence === sequence);
  if (snapshot !== undefined) io.replicas.send(to, { kind: "state", sequence, snapshot: snapshot.content });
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
  for (const [client, { request }] of s.waiting)
    if ((s.replicated.replies.get(client)?.timestamp ?? -1) >= request.body.timestamp) s.waiting.delete(client);
  io.note("takes over the state of checkpoint", sequence);
};
