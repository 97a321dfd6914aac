import { ArgumentError } from "../model/argument-error.ts";
import {
  aBoolean,
  aFunction,
  aList,
  anAbortSignal,
  anObject,
  aPath,
  aText,
  checkFields,
  type ExpectedFields,
  milliseconds,
  oneOf,
  optional,
} from "../model/check-argument.ts";
import { warnOfUnknownOptions } from "../model/unknown-options.ts";
import { connectOptions, replicaServerOptions, serveOptions } from "./known-options.ts";

/*
 * Validates the arguments with which a client or a replica is opened, for callers in JavaScript. The content of files
 * is validated where they are read.
 */

const connectFields: ExpectedFields = {
  cluster: oneOf(aPath, { ...anObject, words: "what readClusterFile returns" }),
  timeoutMs: optional(milliseconds),
  signal: optional(anAbortSignal),
  onMark: optional(aFunction),
  join: optional(aFunction),
};

/** Validates the options of a client. @throws ArgumentError. */
export const checkConnectOptions = (call: string, options: unknown): void => {
  checkFields(call, options, connectFields, `${call}({ cluster: "cluster.json" })`);
  // One name for all ways to open a client, since they call each other.
  warnOfUnknownOptions("connect", options, connectOptions);
  const { cluster } = options as { readonly cluster: unknown };
  if (typeof cluster === "object")
    checkFields(
      `${call}: cluster`,
      cluster,
      { cluster: aText, members: aList, security: anObject },
      `${call}({ cluster: readClusterFile("cluster.json") })`,
    );
};

const replicaFields: ExpectedFields = {
  signal: optional(anAbortSignal),
  onEvent: optional(aFunction),
  onFailure: optional(aFunction),
  onMark: optional(aFunction),
  raft: optional(anObject),
  clientLimits: optional(anObject),
  storage: optional(anObject),
  founds: optional(aBoolean),
};

const checkService = (call: string, service: unknown): void => {
  const example = `${call}(replicate(machine), …)`;
  const { apply } = Object(service) as { readonly apply?: unknown };
  if (typeof apply === "function")
    throw new ArgumentError("the service", "what replicate returns", "the state machine itself", call, example);
  checkFields(call, service, { machine: anObject, options: anObject }, example);
};

const checkConfiguration = (call: string, configuration: unknown, example: string): void =>
  checkFields(call, configuration, { cluster: aText, directory: aText, members: aList, security: anObject }, example);

/** Validates the arguments of `serve`. @throws ArgumentError. */
export const checkServe = (service: unknown, options: unknown): void => {
  const example = 'serve(replicate(machine), { config: "replica-0.json" })';
  checkService("serve", service);
  const config = oneOf(aPath, { ...anObject, words: "what readReplicaConfiguration returns" });
  checkFields("serve", options, { config, ...replicaFields }, example);
  warnOfUnknownOptions("serve", options, serveOptions);
  const given = (options as { readonly config: unknown }).config;
  if (typeof given === "object")
    checkConfiguration(
      "serve: config",
      given,
      'serve(replicate(machine), { config: readReplicaConfiguration("replica-0.json") })',
    );
};

/** Validates the options of `ReplicaServer.start`. @throws ArgumentError. */
export const checkReplicaServer = (options: unknown): void => {
  const call = "ReplicaServer.start";
  const example = `${call}({ configuration: readReplicaConfiguration("replica-0.json"), service: replicate(machine), onFailure })`;
  checkFields(call, options, { ...replicaFields, onFailure: aFunction }, example);
  warnOfUnknownOptions(call, options, replicaServerOptions);
  const { configuration, service } = options as { readonly configuration: unknown; readonly service: unknown };
  checkConfiguration(`${call}: configuration`, configuration, example);
  checkFields(`${call}: service`, service, { machine: anObject, options: anObject }, example);
};
