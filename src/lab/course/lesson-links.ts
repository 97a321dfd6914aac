/** The lessons of release 0.3.0, in its order. Links that give a number must keep their lesson, so never edit this. */
const releasedOrder = `no-reply rpc two-generals byzantine-generals system-models ntp monotonic-clocks happens-before
  lamport-clocks vector-clocks failure-detectors causal-broadcast total-order quorums leader-election flp paxos
  raft-election raft-log pbft two-phase-commit linearizability eventual-consistency membership`.split(/\s+/);

/** The id of the lesson that a link names, either by its id or by its number in release 0.3.0. */
export const lessonIdOf = (name: string): string => releasedOrder[Number(name) - 1] ?? name;
