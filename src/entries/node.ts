/*
 * The entry `quorate/node`: replicas of a service, and hosts that run any stack on sockets and disks.
 */

// Serve your own state machine.

export {
  type AnyService,
  eventText,
  type ReplicaEvent,
  ReplicaServer,
  type ReplicaServerOptions,
  type ServedService,
  type ServeOptions,
} from "../service/server/index.ts";
export { serve } from "../service/server/serve.ts";

// The configuration of a replica, and clusters on one computer.

export type { EtcdConfiguration, MemberAddresses, ReplicaConfiguration } from "../service/server/index.ts";
export { ConfigurationError, memberMax } from "../service/wire/index.ts";

// Hosts: a durable one, and one without a disk log.

export {
  type Address,
  type AddressOptions,
  BareHost,
  type BareHostOptions,
  type FoundingOptions,
  type HostEvent,
  hostSessions,
  NodeHost,
  type NodeHostMetrics,
  type NodeHostOptions,
  type Security,
  type StorageOptions,
  type TransportLimits,
} from "../service/host/index.ts";

// Data directories.

export { type Files, type HoldingOptions, holdingFiles, type LogFile, nodeFiles } from "../service/host/index.ts";

// Certificates.

export {
  type CertificateFiles,
  type CertificatePlan,
  type IssuedCertificates,
  issueCertificates,
  readClientCredentials,
  readCredentials,
} from "../service/host/index.ts";

// Errors.

export { ArgumentError } from "../model/arguments/argument-error.ts";
export {
  CertificateError,
  DirectoryLockedError,
  DirectoryRefusedError,
  DiskFullError,
  FrameError,
  HandshakeError,
  HostClosedError,
  ListenError,
  LogCorruptError,
  type RefusalReason,
  StorageError,
  StorageFailedError,
} from "../service/host/index.ts";
