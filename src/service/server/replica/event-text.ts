import { isError } from "../../../model/plain/realm.ts";
import type { HostEvent } from "../../host/index.ts";
import { diskEventText } from "./disk-events.ts";
import type { ReplicaEvent } from "./replica-event.ts";
import { waitingText } from "./waiting-replica.ts";

/** The message of an error in the user's code, with its position. */
const thrownText = (error: unknown): string =>
  isError(error) ? `${error.message} (${/\n\s*(at .*)/.exec(error.stack ?? "")?.[1] ?? error.name})` : String(error);

/**
 * The warning about access control without TLS. `quorate auth enable` refuses that combination, but a restore or a
 * changed configuration can lead to it.
 */
export const accessWithoutTlsText =
  "access control is enabled, but the cluster has no TLS: any process that reaches a replica can pose as another replica, and read or change all keys. Give the replicas certificates: see `quorate certs`";

/** The log line for an event; null for events of normal operation. */
export const eventText = (event: HostEvent | ReplicaEvent): string | null => {
  switch (event.kind) {
    case "session opened":
    case "session ended":
    case "certificates reloaded":
    case "disk recovered":
      return null;
    case "founding waits":
      return waitingText(event.missing);
    case "removed":
      return `replica ${event.peer} reports that this replica was removed from the cluster: stop it, and do not start it again`;
    case "connection refused":
    case "client refused":
    case "certificates refused":
      return `${event.kind}: ${event.error.message}`;
    case "lock narrow":
      return `cannot create a socket in the data directory (${event.cause.message}): containers that share the directory but not the network cannot see that it is in use`;
    case "machine failed":
      return `the state machine failed${event.untold === 0 ? "" : ` (${event.untold} earlier errors were not logged)`}: ${thrownText(event.error)}`;
    case "certificate expires":
      return `the certificate expires at ${new Date(event.atMs).toISOString()}: ${event.remedy}. The replica reloads the files by itself`;
    case "quota exceeds memory":
      return event.message;
    case "access control without tls":
      return `WARNING: ${accessWithoutTlsText}`;
    case "queue overflow":
      return `replica ${event.peer} is too slow: closed its session with ${event.bytes} bytes waiting to be sent`;
    case "message too large":
      return `a message of ${event.bytes} bytes is too large for replica ${event.peer}: the limit is ${event.bytesMax}. If it needs a snapshot, upgrade it to 0.4.0 or later, or give the state machine a \`slicing\` with small chunks`;
    case "diverged":
      return `ALARM: the state of replica ${event.peer} differs from this one after entry ${event.index}. Either the state machine is not deterministic, or a disk returned wrong data.`;
    default:
      return diskEventText(event);
  }
};
