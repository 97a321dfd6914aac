import { hashPlain53 } from "../../../model/index.ts";

/** Ways to assign shards to groups. */
export const placements = ["range", "hash", "consistent-hash"] as const;

/** A way to assign shards to groups. */
export type Placement = (typeof placements)[number];

/** Virtual nodes even out the arcs of the ring. */
const pointsPerGroup = 64;

/**
 * The owner of each shard, among the groups 1 to `groups`. When a group joins, consistent hashing moves only the shards
 * that the new group gets (Karger et al. 1997). Equal ranges move half of all shards, and a hash modulo the number of
 * groups nearly all.
 */
export const ownersOf = (placement: Placement, shards: number, groups: number): readonly number[] => {
  const hashes = Array.from({ length: shards }, (_, shard) => hashPlain53(`shard ${shard}`));
  if (placement === "range") return hashes.map((_, shard) => 1 + Math.floor((shard * groups) / shards));
  if (placement === "hash") return hashes.map((hash) => 1 + (hash % groups));
  const ring = Array.from({ length: groups * pointsPerGroup }, (_, point) => ({
    group: 1 + Math.floor(point / pointsPerGroup),
    position: hashPlain53(`point ${point}`),
  })).sort((a, b) => a.position - b.position);
  return hashes.map((hash) => (ring.find(({ position }) => position >= hash) ?? ring[0]!).group);
};
