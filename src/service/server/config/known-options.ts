import {
  aBoolean,
  aFunction,
  aList,
  anAbortSignal,
  anObject,
  aPath,
  aText,
  oneOf,
  optional,
} from "../../../model/arguments/check-argument.ts";
import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { securityOptions, storageOptions } from "../../host/known-options.ts";
import type { ReplicaServerOptions, ServeOptions } from "../replica/replica-options.ts";
import type { ReplicaConfiguration } from "./replica-configuration.ts";

const raft: KnownOptions<NonNullable<ReplicaServerOptions["raft"]>> = {
  electionTimeoutMs: true,
  heartbeatMs: true,
  commitPatienceMs: true,
  bytesOf: true,
  entriesPerMessageMax: true,
  bytesPerMessageMax: true,
  inflightMessagesMax: true,
  inflightBytesMax: true,
  tailEntriesMax: true,
  tailBytesMax: true,
  appliedPerStepMax: true,
  appliedBytesPerStepMax: true,
  appliedBeforeStoreBytesMax: true,
  entriesKept: true,
  bytesKept: true,
  entriesKeptInTransfer: true,
  chunksInFlightMax: true,
  readsMax: true,
  diskPatienceMs: true,
  catchUpMs: true,
  catchUpEntries: true,
  keepsMajority: true,
  hastyStepMs: true,
  startStepMs: true,
  isSurvivor: true,
  repairs: true,
  rules: true,
  lease: { partsPerMillion: true },
};

export const configurationOptions: KnownOptions<ReplicaConfiguration> = {
  file: true,
  cluster: aText,
  member: true,
  directory: aText,
  members: aList,
  voters: true,
  adminNames: true,
  electionTimeoutMs: true,
  pbft: true,
  machine: true,
  quotaBytes: true,
  retention: true,
  snapshotEvery: true,
  admin: { host: true, port: true },
  etcd: {
    address: { host: true, port: true },
    moreAddresses: true,
    url: true,
    progressMs: true,
    security: securityOptions,
    clientCertificates: true,
    revocationListFile: true,
    allowRemotePlaintext: true,
  },
  security: { ...anObject, options: securityOptions },
};

const clientLimits: KnownOptions<NonNullable<ServeOptions["clientLimits"]>> = {
  connectionsMax: true,
  helloMsMax: true,
  messageBytesMax: true,
  queueBytesMax: true,
};

const replica: KnownOptions<Omit<ServeOptions, "config">> = {
  signal: optional(anAbortSignal),
  onEvent: optional(aFunction),
  onFailure: optional(aFunction),
  onMark: optional(aFunction),
  raft: { ...optional(anObject), options: raft },
  clientLimits: { ...optional(anObject), options: clientLimits },
  storage: { ...optional(anObject), options: storageOptions },
  founds: optional(aBoolean),
  start: true,
};

const config = oneOf(aPath, { ...anObject, words: "what readReplicaConfiguration returns" });

export const serveOptions: KnownOptions<ServeOptions> = {
  config: { ...config, options: configurationOptions },
  ...replica,
};

export const replicaServerOptions: KnownOptions<ReplicaServerOptions> = {
  ...replica,
  onFailure: aFunction,
  configuration: configurationOptions,
  service: true,
};
