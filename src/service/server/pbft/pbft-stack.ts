import { type Bound, type Links, stack } from "../../../model/index.ts";
import { type PbftOptions, pbftReplica, type ReplicaMessage, type ReplicaService } from "../../consensus/pbft/index.ts";
import type { KeyValueState } from "../../store/index.ts";

export type PbftService = ReplicaService<Uint8Array, Uint8Array>;
export type PbftLinks = Links<ReplicaMessage<Uint8Array>>;

/** Builds the consensus layer of a replica, on top of the links to its peers. */
export type PbftStackFactory = (
  options: PbftOptions<KeyValueState, Uint8Array, Uint8Array>,
  links: Bound<PbftLinks>,
) => Bound<PbftService>;

export const pbftStack: PbftStackFactory = (options, links) => stack(pbftReplica(options), { replicas: links });
