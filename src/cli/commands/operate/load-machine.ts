import { replicatedService, type StateMachine } from "../../../service/replication/index.ts";
import type { AnyService, ReplicaConfiguration } from "../../../service/server/index.ts";
import { keyValueMachine } from "../../../service/store/index.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { importStateMachine } from "../../../tools/user-files/import-user-file.ts";

// biome-ignore lint/suspicious/noExplicitAny: the types of a user's state machine are unknown here.
type AnyMachine = StateMachine<any, any, any, any, any>;

const isMachine = (value: unknown): value is AnyMachine =>
  typeof value === "object" &&
  value !== null &&
  ["init", "apply", "query"].every((name) => typeof (value as { [name: string]: unknown })[name] === "function");

const isService = (value: unknown): value is AnyService =>
  typeof value === "object" && value !== null && "machine" in value && isMachine(value.machine);

/** The service that a user's file exports: a state machine, or the result of `replicate`. */
const serviceIn = (exports: readonly unknown[], file: string): AnyService => {
  for (const value of exports) {
    if (isService(value)) return value;
    if (isMachine(value)) return replicatedService(value);
  }
  throw usage(`${file} exports no state machine: an object with name, version, init, apply and query`);
};

/** The service that a replica runs: the user's state machine, or the key-value store. */
export const loadService = async ({
  machine: file,
  quotaBytes,
  retention,
}: Pick<ReplicaConfiguration, "machine" | "quotaBytes" | "retention">): Promise<AnyService> => {
  if (file === undefined)
    return replicatedService(
      keyValueMachine({ storeBytesMax: quotaBytes, ...(retention && { retention }) }),
    ) as AnyService;
  return serviceIn(await importStateMachine(file), file);
};
