import { setTimeout as sleep } from "node:timers/promises";
import { onlyKnown } from "../../model/arguments/unknown-options.ts";
import { errorText } from "../host/error-text.ts";
import { checkServe } from "./config/check-options.ts";
import { serveOptions } from "./config/known-options.ts";
import { readReplicaConfiguration } from "./config/replica-configuration.ts";
import { logEventsOf, writeLine } from "./log/log-line.ts";
import type { ServedService, ServeOptions } from "./replica/replica-options.ts";
import { overridesIn, withOverrides } from "./replica/replica-overrides.ts";
import { ReplicaServer } from "./replica/replica-server.ts";

/** Time after which the timers that a replica sets at its start have fired. */
const firstTimersMs = 2;

/**
 * Runs one replica of a service in this process until it is closed. Rejects if the replica cannot start, for example
 * because a newer version of the state machine wrote the snapshot on its disk.
 *
 * The log goes to stderr, unless `onEvent` receives the events. A failure of the running replica goes to `onFailure`;
 * without it, it is thrown as an uncaught exception, which ends the process. `machine`, `quotaBytes` and `retention`
 * in the file are only for `quorate serve`.
 *
 * @throws ConfigurationError, SnapshotVersionError, and what `NodeHost.start` throws; the reason of `signal` if it is
 * aborted.
 */
export const serve = async (service: ServedService, options: ServeOptions): Promise<ReplicaServer> => {
  checkServe(service, options);
  const { config, onFailure, ...more } = options;
  const configuration = typeof config === "string" ? readReplicaConfiguration(config) : config;
  let isStarting = true;
  let failure: Error | null = null;
  const server = await ReplicaServer.start({
    onEvent: logEventsOf(configuration.member),
    ...withOverrides(onlyKnown(more, serveOptions), overridesIn(options)),
    configuration,
    service,
    onFailure: (error) => {
      failure ??= error;
      if (more.onEvent === undefined)
        writeLine("error", `replica ${configuration.member}: failed: ${errorText(error)}`);
      onFailure?.(error);
      if (!isStarting && onFailure === undefined) throw error;
    },
  });
  // Wait for the replica's first timers. One of them starts to restore the snapshot, which shows whether this program
  // can read it.
  await sleep(firstTimersMs);
  isStarting = false;
  if (failure === null) return server;
  await server.close();
  throw failure;
};
