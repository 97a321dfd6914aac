/*
 * A feature is a named capability of a replica. Names are sent to peers and clients, and are stored in data directories,
 * so they never change. src/service/README.md says how to add one.
 */

/** The feature with which replicas tell each other of members that have joined or moved. */
export const introductionsFeature = "introductions";

/** The feature of replicas that compile a user's state machine as the simulator does. */
export const oneCompilerFeature = "one compiler";

/** The feature of replicas that copy the result of `init`. */
export const copiedInitFeature = "copied init";

/**
 * The features that `oldestRelease` has. A replica without them is refused, so code uses them without a check. They are
 * still announced, because that release checks for them.
 */
const requiredFeatures: readonly string[] = [
  "features",
  "signs of life",
  "coordination",
  "epochs",
  "checkpoints",
  "snapshot files",
  "users",
  "repair",
  "requests end",
  "client urls",
  "hash costs",
  "chunk pieces",
  "space reports",
  introductionsFeature,
  "pings",
];

/**
 * The features that `oldestRelease` lacks. A message, log entry or snapshot format that needs one is used only with
 * replicas that announce it.
 */
const negotiatedFeatures: readonly string[] = [oneCompilerFeature, copiedInitFeature, "transactions"];

/** The names of all features of this release. */
export const featureNames: readonly string[] = [...requiredFeatures, ...negotiatedFeatures];

/** Whether a replica lacks a required feature. A node requires only features that it has itself, which are `own`. */
export const lacksRequiredFeature = (announced: readonly string[], own: readonly string[] = featureNames): boolean =>
  requiredFeatures.some((name) => own.includes(name) && !announced.includes(name));

/** Prefix that no channel of a stack has. */
const prefix = "feature:";

/** The list of channels in a greeting: those of the stack, then the features, written as channels. */
export const channelsAnnouncing = (channels: readonly string[], names: readonly string[]): readonly string[] => [
  ...channels,
  ...names.map((name) => `${prefix}${name}`),
];

/** The features in a greeting's list of channels. */
export const featuresAmong = (channels: readonly string[]): readonly string[] =>
  channels.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
