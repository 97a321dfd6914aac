// Validates the options of a client, for callers in JavaScript. The content of files is validated where they are read.

import { ArgumentError } from "../../model/arguments/argument-error.ts";
import {
  aFunction,
  aList,
  anAbortSignal,
  anObject,
  aPath,
  aText,
  checkFields,
  milliseconds,
  oneOf,
  optional,
} from "../../model/arguments/check-argument.ts";
import { type KnownOptions, warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import { securityOptions } from "../host/known-options.ts";
import type { ClusterFile } from "../wire/cluster-file.ts";
import type { ConnectMachineOptions } from "./client-options.ts";

const clusterOptions: KnownOptions<ClusterFile> = {
  file: true,
  cluster: aText,
  members: aList,
  consensus: true,
  security: { ...anObject, options: securityOptions },
};

const connectOptions: KnownOptions<ConnectMachineOptions<unknown>> = {
  cluster: { ...oneOf(aPath, { ...anObject, words: "what readClusterFile returns" }), options: clusterOptions },
  timeoutMs: optional(milliseconds),
  user: optional(aText),
  password: true,
  signal: optional(anAbortSignal),
  onMark: optional(aFunction),
  join: optional(aFunction),
};

/** Validates the options of a client. @throws ArgumentError. */
export const checkConnectOptions = (call: string, options: unknown): void => {
  checkFields(call, options, connectOptions, `${call}({ cluster: "cluster.json" })`);
  // Always warn under the name `connect`, since the functions that open a client call each other.
  warnOfUnknownOptions("connect", options, connectOptions);
  const { cluster, user, password } = options as { readonly [name: string]: unknown };
  // Not checked by `checkFields`, whose message would show the password.
  if (user !== undefined && typeof password !== "string")
    throw new ArgumentError("password", "a string if there is a user", typeof password, call);
  if (user === undefined && password !== undefined)
    throw new ArgumentError("user", "a string if there is a password", "undefined", call);
  if (typeof cluster === "object")
    checkFields(`${call}: cluster`, cluster, clusterOptions, `${call}({ cluster: readClusterFile("cluster.json") })`);
};
