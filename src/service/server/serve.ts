import { Console } from "node:console";
import { setTimeout as sleep } from "node:timers/promises";
import { onlyKnown } from "../../model/arguments/unknown-options.ts";
import type { NodeId } from "../../model/index.ts";
import type { HostEvent } from "../host/index.ts";
import { checkServe } from "./config/check-options.ts";
import { serveOptions } from "./config/known-options.ts";
import { readReplicaConfiguration } from "./config/replica-configuration.ts";
import { eventText } from "./replica/event-text.ts";
import type { ReplicaEvent } from "./replica/replica-event.ts";
import type { ServedService, ServeOptions } from "./replica/replica-options.ts";
import { overridesIn, withOverrides } from "./replica/replica-overrides.ts";
import { ReplicaServer } from "./replica/replica-server.ts";

/** Time after which the timers that a replica sets at its start have fired. */
const firstTimersMs = 2;

/** Writes alarms and errors to stderr, like `quorate serve`. */
const reportTo =
  (stream: NodeJS.WriteStream, member: NodeId) =>
  (event: HostEvent | ReplicaEvent): void => {
    const text = eventText(event);
    // Write through a console, which ignores errors: the stream may be a file on the disk that has just become full.
    if (text !== null) new Console(stream).log("%s", `replica ${member}: ${text}`);
  };

/**
 * Runs one replica of a service in this process until it is closed. Rejects if the replica cannot start, for example
 * because a newer version of the state machine wrote the snapshot on its disk.
 *
 * Alarms and errors go to stderr, or to `onEvent` if it is set. A failure of the running replica goes to `onFailure`;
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
    onEvent: reportTo(process.stderr, configuration.member),
    ...withOverrides(onlyKnown(more, serveOptions), overridesIn(options)),
    configuration,
    service,
    onFailure: (error) => {
      failure ??= error;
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
