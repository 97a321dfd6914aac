/**
 * Node options for a replica process. The rows "puts per second" and "memory of a replica" of `npm run bench` measure
 * their effect.
 */
export const replicaNodeOptions: readonly string[] = [
  // Objects are either garbage at once or long-lived, so a larger young generation only displaces the CPU's cache.
  "--max-semi-space-size=4",
  // So few objects survive a scavenge that waking other threads would cost more than it saves.
  "--no-parallel-scavenge",
  // The store's values lie outside the heap, but count towards its limit. With a small heap, every few megabytes of
  // values would start a full collection.
  "--initial-old-space-size=48",
];

/** Node options for a replica that serves etcd's API. The rows of `npm run bench -- etcd-api` measure their effect. */
export const etcdReplicaNodeOptions: readonly string[] = [
  // Each pending call keeps some kilobytes, which would outlive a small young generation.
  "--max-semi-space-size=8",
  "--no-parallel-scavenge",
  // A put of 1 MiB passes through several buffers of that size, and they count towards the heap's limit.
  "--initial-old-space-size=80",
];
