// Validates the options of a replica, for callers in JavaScript. The content of files is validated where they are read.

import { ArgumentError } from "../../../model/arguments/argument-error.ts";
import { anObject, checkFields } from "../../../model/arguments/check-argument.ts";
import { warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import { configurationOptions, replicaServerOptions, serveOptions } from "./known-options.ts";

const checkService = (call: string, service: unknown): void => {
  const example = `${call}(replicatedService(machine), …)`;
  const { apply } = Object(service) as { readonly apply?: unknown };
  if (typeof apply === "function")
    throw new ArgumentError("the service", "what replicatedService returns", "the state machine itself", call, example);
  checkFields(call, service, { machine: anObject, options: anObject }, example);
};

/** Validates the arguments of `serve`. @throws ArgumentError. */
export const checkServe = (service: unknown, options: unknown): void => {
  const example = 'serve(replicatedService(machine), { config: "replica-0.json" })';
  checkService("serve", service);
  checkFields("serve", options, serveOptions, example);
  warnOfUnknownOptions("serve", options, serveOptions);
  const given = (options as { readonly config: unknown }).config;
  if (typeof given === "object")
    checkFields(
      "serve: config",
      given,
      configurationOptions,
      'serve(replicatedService(machine), { config: readReplicaConfiguration("replica-0.json") })',
    );
};

/** Validates the options of `ReplicaServer.start`. @throws ArgumentError. */
export const checkReplicaServer = (options: unknown): void => {
  const call = "ReplicaServer.start";
  const example = `${call}({ configuration: readReplicaConfiguration("replica-0.json"), service: replicatedService(machine), onFailure })`;
  checkFields(call, options, replicaServerOptions, example);
  warnOfUnknownOptions(call, options, replicaServerOptions);
  const { configuration, service } = options as { readonly configuration: unknown; readonly service: unknown };
  checkFields(`${call}: configuration`, configuration, configurationOptions, example);
  checkFields(`${call}: service`, service, { machine: anObject, options: anObject }, example);
};
