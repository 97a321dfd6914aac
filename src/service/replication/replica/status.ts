import type { NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import type { StateHash, StateSize } from "../state-machine.ts";
import { strandedAlarm } from "./deciding.ts";
import { type Difference, type HashReport, ownHash, peerHash } from "./hash-reports.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { statusOf } from "./replica-state.ts";

const reportDivergence = (io: ReplicaIO, { peer, index, own, peers }: Difference): void =>
  io.up.diverged(index, peer, own, peers);

/** Compares this replica's new hash with the peers' reports, and sends the hash to the peers. */
export const onHashed = (s: Replica, io: ReplicaIO, index: number, hash: number): void => {
  for (const difference of ownHash(s.hashes, index, hash)) reportDivergence(io, difference);
  for (const peer of membersOf(s.configuration)) if (peer !== io.self) io.peers.send(peer, { index, hash });
};

export const onPeerHash = (s: Replica, io: ReplicaIO, peer: NodeId, report: HashReport): void => {
  const difference = peerHash(s.hashes, peer, report, s.applied);
  if (difference !== null) reportDivergence(io, difference);
};

/** Counts the open queries that wait for changes, whether pushed or polled. All other open queries are long answers. */
const watchesOf = ({ schedule: { open, readers } }: Replica): number => {
  let watches = open.size;
  for (const { streams } of readers.values()) watches -= streams;
  return watches;
};

/** Completes a status request, once the state machine has reported the hash and the size of the state. */
export const reportStatus = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  hashedAt: number,
  { hash, fault }: StateHash,
  stateSize: StateSize | null = null,
  alarm: string | null = fault,
): void =>
  io.up.status({
    ...statusOf(s, hashedAt, hash, alarm ?? strandedAlarm(s, settings)),
    stateSize,
    watches: watchesOf(s),
    ...(settings.transactions && { machineVersion: settings.transactions.version }),
  });
