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

/** Node options for a replica that serves etcd's API. Its HTTP/2 streams would outlive a small young generation. */
export const etcdReplicaNodeOptions: readonly string[] = ["--max-semi-space-size=16", ...replicaNodeOptions.slice(1)];
