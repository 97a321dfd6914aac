import { checkMachine } from "../replication/check-machine.ts";
import type { StateMachine } from "../replication/index.ts";
import type { ConnectOptions } from "./client-options.ts";
import { checkConnectOptions } from "./connect-options.ts";
import { ServiceConnection } from "./connection/service-connection.ts";
import { KeyValueClient } from "./kv/key-value-client.ts";

/** Opens a client of the key-value store. @throws ConfigurationError, CertificateError, ArgumentError. */
export function connect(options: ConnectOptions): Promise<KeyValueClient>;
/** Opens a client that takes its types from a state machine, or from the service that `replicate` returned for it. */
export function connect<State, Command, Answer, Query, Result>(
  service:
    | StateMachine<State, Command, Answer, Query, Result>
    | { readonly machine: StateMachine<State, Command, Answer, Query, Result> },
  options: ConnectOptions,
): Promise<ServiceConnection<Command, Answer, Query, Result>>;
/** Opens a client of either kind. */
export async function connect(first: unknown, options?: ConnectOptions): Promise<unknown> {
  checkConnectOptions("connect", options ?? first);
  if (options == null) return await KeyValueClient.open(first as ConnectOptions);
  const { machine = first } = Object(first) as { readonly machine?: unknown };
  checkMachine("connect", machine);
  const { parts } = machine as StateMachine<unknown, unknown, unknown, unknown, unknown>;
  return await ServiceConnection.open(parts === undefined ? options : { ...options, join: (all) => parts.join(all) });
}
