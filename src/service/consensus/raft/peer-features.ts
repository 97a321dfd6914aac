import type { NodeId } from "../../../model/index.ts";
import type { RaftState } from "./raft-state.ts";

export const learnFeatures = (s: RaftState, peer: NodeId, features: readonly string[]): void => {
  s.features ??= new Map();
  s.features.set(peer, features);
};

/** Whether a server has announced a feature. A server of an older release would ignore the messages that need it. */
export const peerKnows = (s: RaftState, peer: NodeId, feature: string): boolean =>
  s.features?.get(peer)?.includes(feature) === true;
