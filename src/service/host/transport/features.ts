/** A capability that replicas have since some release. Older replicas in the same cluster lack it. */
export interface Feature {
  /** Sent to peers and clients, so it must never change. */
  readonly name: string;
  /** What may be sent to, or stored for, a replica with this feature. */
  readonly allows: string;
  /** The first release with this feature. */
  readonly since: string;
}

/** The feature with which client connections detect a dead peer. */
export const heartbeatsFeature = "signs of life";

/** The feature with which operators save snapshot files. */
export const snapshotFilesFeature = "snapshot files";

/** The feature with which clients log in, and members relay requests for their callers. */
export const usersFeature = "users";

/** The feature with which a replica answers every request of an operator, also if it loses its leadership. */
export const endsRequestsFeature = "requests end";

/** The feature with which replicas tell each other of members that have joined or moved. */
export const introductionsFeature = "introductions";

/** The feature with which replicas measure the round-trip time between them. */
export const pingsFeature = "pings";

/**
 * All features of this release. A replica announces them in its greetings, and uses a new message, log entry or
 * snapshot format only with replicas that announce it. src/service/README.md says how to add one.
 */
const features: readonly Feature[] = [
  { name: "features", allows: "The replica announces its features. Releases before 0.2.0 do not.", since: "0.2.0" },
  {
    name: heartbeatsFeature,
    allows: "Clients may send empty frames. The replica then sends them too.",
    since: "0.2.0",
  },
  {
    name: "coordination",
    allows: "The log may enable leases and the history of changes in the key-value store.",
    since: "0.2.0",
  },
  {
    name: "epochs",
    allows:
      "Leaders may log epochs, which make ids unique and carry restores. Clients and followers may declare restores.",
    since: "0.3.0",
  },
  { name: "checkpoints", allows: "Snapshots may refer to files, which follow their chunks.", since: "0.3.0" },
  { name: snapshotFilesFeature, allows: "Clients may ask for a snapshot file.", since: "0.3.0" },
  { name: usersFeature, allows: "Clients may log in, and members may act for their callers.", since: "0.3.0" },
  { name: "repair", allows: "Votes may be doubtful, and followers may ask for a snapshot.", since: "0.4.0" },
  { name: endsRequestsFeature, allows: "Operators may wait for an answer without polling the status.", since: "0.4.0" },
  {
    name: "client urls",
    allows: "The log may record the URLs of etcd listeners. From then on, Kubernetes' compactor passes a full quota.",
    since: "0.4.0",
  },
  { name: "hash costs", allows: "The log may enable password hashes that record their cost.", since: "0.4.0" },
  { name: "chunk pieces", allows: "A large chunk of a snapshot may be sent in pieces.", since: "0.4.0" },
  {
    name: "space reports",
    allows: "Replicas may report their disk space. Checkpoints may lack the tombstones of a compacted revision.",
    since: "0.4.0",
  },
  { name: introductionsFeature, allows: "Peers may send the addresses of new and moved members.", since: "0.4.0" },
  { name: pingsFeature, allows: "Peers may send pings, which the replica answers.", since: "0.4.0" },
];

/** The names of all features of this release. */
export const featureNames: readonly string[] = features.map(({ name }) => name);

/**
 * The features that every member must have for etcd's API and for the cursors of the HTTP gateway: all features up to
 * release 0.3.0.
 */
export const frontEndFeatures: readonly string[] = features
  .filter(({ since }) => since === "0.2.0" || since === "0.3.0")
  .map(({ name }) => name);

/** Prefix that no channel of a stack has. Releases without features ignore unknown channels. */
const prefix = "feature:";

/** The list of channels in a greeting: those of the stack, then the features, written as channels. */
export const channelsAnnouncing = (channels: readonly string[], names: readonly string[]): readonly string[] => [
  ...channels,
  ...names.map((name) => `${prefix}${name}`),
];

/** The features in a greeting's list of channels. */
export const featuresAmong = (channels: readonly string[]): readonly string[] =>
  channels.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
