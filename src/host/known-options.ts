import type { KnownOptions } from "../model/arguments/unknown-options.ts";
import type { NodeHostOptions, Security, StorageOptions } from "./node-host-options.ts";

/** The options of `storage`. */
export const storageOptions: KnownOptions<StorageOptions> = {
  segmentBytes: true,
  stuckMs: true,
  residentBytesMax: true,
  files: true,
};

/** The options of `security`. */
export const securityOptions: KnownOptions<Extract<Security, { kind: "tls" }>> = {
  kind: true,
  authorityFile: true,
  certificateFile: true,
  keyFile: true,
};

/** The options of `NodeHost.start`. */
export const nodeHostOptions: KnownOptions<NodeHostOptions> = {
  stack: true,
  cluster: true,
  self: true,
  addresses: true,
  alternates: true,
  removed: true,
  nodes: true,
  directory: true,
  signing: true,
  admitsForgetful: true,
  onBoot: true,
  on: true,
  onIndication: true,
  onEvent: true,
  onFailure: true,
  onInside: true,
  onMark: true,
  signal: true,
  features: true,
  featureOf: true,
  copies: true,
  holdsTimers: true,
  traceEventsMax: true,
  listen: { host: true, port: true },
  founding: { voters: true, founds: true },
  security: securityOptions,
  storage: storageOptions,
  limits: {
    frameBytesMax: true,
    queueBytesMax: true,
    strangersMax: true,
    handshakeMsMax: true,
    silenceMsMax: true,
    reconnectMsMin: true,
    reconnectMsMax: true,
  },
};
