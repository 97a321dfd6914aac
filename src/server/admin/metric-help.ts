/** The HELP lines of the counters. */
export const counterHelp = {
  steps: "Events that the replica has handled.",
  messagesSent: "Messages sent to other replicas.",
  messagesReceived: "Messages received from other replicas.",
  messagesDropped: "Messages dropped because a replica was not connected or a limit was reached.",
  bytesSent: "Bytes sent to other replicas.",
  bytesReceived: "Bytes received from other replicas.",
  socketWrites: "Writes to the connections with other replicas.",
  sessionsEnded: "Connections with other replicas that have ended.",
  connectionsRefused: "Refused connections between replicas.",
  frames: "Steps that wrote to the log.",
  syncs: "Batches written and synced to the log.",
  clientMessages: "Messages received from clients.",
  clientsRefused: "Client connections that were refused or closed with an error.",
} as const;

/** The HELP lines of the gauges. */
export const gaugeHelp = {
  sessionsOpen: "Other replicas that are connected.",
  logBytes: "Size of the log.",
  logBytesLive: "Bytes of the log that are still needed.",
  segments: "Files of the log.",
  filesBytes: "Size of the files of the state machine. The data directory holds these and the log.",
  diskFreeBytes: "Available space on the disk of the data directory.",
  diskSizeBytes: "Size of the disk of the data directory.",
  syncPendingMs: "Age of the pending write to the log; 0 if there is none.",
  syncMsMax: "Longest write to the log since the maxima were reset.",
  outputsHeld: "Messages and replies that wait for the disk.",
  eventLoopDelayMsMax: "Longest delay of the event loop since the maxima were reset.",
  eventLoopDelayMsP99: "99th percentile of the delay of the event loop since the maxima were reset.",
  clients: "Connected clients.",
  snapshotSaves: "Snapshot files that are being sent to operators.",
  certificateExpiresSeconds: "Unix time at which the certificate or its authority expires.",
  spaceLow: "1 if the disk is nearly full, else 0.",
  role: "0 follower, 1 pre-candidate, 2 candidate, 3 leader.",
  isLeader: "1 if this replica is the leader, else 0.",
  term: "Current term.",
  commitIndex: "Index of the last entry known to be committed.",
  appliedIndex: "Index of the last applied entry.",
  snapshotIndex: "Index of the last durable snapshot.",
  commandsWaiting: "Commands that were accepted and are not applied yet.",
  watches: "Watches and other queries that wait for a change.",
  diverged: "1 if another replica had a different state after the same entries, else 0.",
  storeEntries: "Keys in the store, or entries of a custom state machine.",
  storeBytes: "Size of the store, as its quota counts it.",
  storeQuotaBytes: "Size beyond which the store refuses writes.",
} as const;

/** The HELP lines of the counts that the store reports. */
export const storeCountHelp: ReadonlyMap<string, string> = new Map([
  ["revision", "Current revision of the store."],
  ["oldestRevision", "Oldest revision in the history."],
  ["historyChanges", "Changes in the history."],
  ["historyBytes", "Size of the history."],
  ["leases", "Leases that have not ended."],
  ["tombstones", "Deleted keys that the history still refers to."],
  ["valueFileBytes", "Size of the files with values, including old versions and garbage."],
]);
