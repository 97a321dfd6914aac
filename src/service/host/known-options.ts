import {
  aDirectory,
  aFunction,
  aMap,
  anObject,
  aText,
  checkFields,
  optional,
  wholeNumber,
} from "../../model/arguments/check-argument.ts";
import { type KnownOptions, warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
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

const nodeHostOptions: KnownOptions<NodeHostOptions> = {
  stack: anObject,
  cluster: aText,
  self: wholeNumber(0),
  addresses: aMap,
  directory: aDirectory,
  security: { ...anObject, options: securityOptions },
  on: optional(anObject),
  onFailure: aFunction,
  alternates: true,
  removed: true,
  nodes: true,
  signing: true,
  admitsForgetful: true,
  onBoot: true,
  onIndication: true,
  onEvent: true,
  onInside: true,
  onMark: true,
  signal: true,
  features: true,
  featureOf: true,
  copies: true,
  traceEventsMax: true,
  listen: { host: true, port: true },
  founding: { voters: true, founds: true },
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

/** Validates the options of `NodeHost.start`. @throws ArgumentError. */
export const checkHostOptions = (options: object): void => {
  const onIndication = Object(options).on === undefined ? aFunction : optional(aFunction);
  checkFields(
    "NodeHost.start",
    options,
    { ...nodeHostOptions, onIndication },
    "NodeHost.start({ stack, cluster, self, addresses, … })",
  );
  warnOfUnknownOptions("NodeHost.start", options, nodeHostOptions);
};
