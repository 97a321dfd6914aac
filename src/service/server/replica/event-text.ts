import { describe } from "../../../model/index.ts";
import { isError } from "../../../model/plain/realm.ts";
import type { HostEvent } from "../../host/index.ts";
import { withAddress } from "../../host/transport/remote-address.ts";
import type { TransportEvent } from "../../host/transport/transport-options.ts";
import { safeLine } from "../log/safe-text.ts";
import { diskEventText } from "./disk-events.ts";
import type { LogLevel, ReplicaEvent } from "./replica-event.ts";
import { waitingText } from "./waiting-replica.ts";

/** `String` throws for an object without a prototype. */
const textOf = (value: unknown): string => (typeof value === "object" ? describe(value) : String(value));

/** The message of an error in the user's code, with its position. */
const thrownText = (error: unknown): string =>
  isError(error) ? `${error.message} (${/\n\s*(at .*)/.exec(error.stack ?? "")?.[1] ?? error.name})` : textOf(error);

/**
 * The warning about access control without TLS. `quorate auth enable` refuses that combination, but a restore or a
 * changed configuration can lead to it.
 */
export const accessWithoutTlsText =
  "access control is enabled, but the cluster has no TLS: any process that reaches a replica can pose as another replica, and read or change all keys. Give the replicas certificates: see `quorate certs`";

const wordsOf = (event: TransportEvent | ReplicaEvent): string | null => {
  switch (event.kind) {
    case "session opened":
    case "session ended":
      return null;
    case "notice":
      return event.text;
    case "certificates reloaded":
      return "certificates reloaded: new connections use the new files";
    case "disk recovered":
      return "disk recovered: no write is stalled any more";
    case "founding waits":
      return waitingText(event.missing);
    case "removed":
      return `replica ${event.peer} reports that this replica was removed from the cluster: stop it, and do not start it again`;
    case "connection refused":
      return withAddress(`${event.kind}: ${event.error.message}`, event.address);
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
      return `a message of ${event.bytes} bytes is too large for replica ${event.peer}: the limit is ${event.bytesMax}. If it needs a snapshot, give the state machine a \`slicing\` with small chunks`;
    case "diverged":
      return `ALARM: the state of replica ${event.peer} differs from this one after entry ${event.index}. Either the state machine is not deterministic, or a disk returned wrong data.`;
    default:
      return diskEventText(event);
  }
};

const repeatsText = ({ repeats }: Pick<TransportEvent, "repeats">): string => {
  if (repeats === undefined) return "";
  const [first, last] = [repeats.firstAtMs, repeats.lastAtMs].map((ms) => new Date(ms).toISOString());
  if (repeats.count === 1) return ` [at ${last}]`;
  return ` [the last of ${repeats.count} like it, from ${first} to ${last}]`;
};

/** The text of an event in the log; null if it has no line. */
export const logText = (event: HostEvent | ReplicaEvent): string | null => {
  const words = wordsOf(event);
  return words === null ? null : safeLine(words + repeatsText(event as TransportEvent));
};

/** The other kinds are warnings. */
const levels: { readonly [Kind in (HostEvent | ReplicaEvent)["kind"]]?: LogLevel } = {
  "certificates reloaded": "info",
  "disk recovered": "info",
  "space back": "info",
  "certificates refused": "error",
  "disk damaged": "error",
  diverged: "error",
  "machine failed": "error",
  "message too large": "error",
  removed: "error",
  "restarts for repair": "error",
  "space low": "error",
};

export const eventLevel = (event: HostEvent | ReplicaEvent): LogLevel => {
  if (event.kind === "notice") return event.level;
  return event.kind === "repairing" && event.repair === null ? "info" : (levels[event.kind] ?? "warn");
};

const isNormal = (event: HostEvent | ReplicaEvent): boolean =>
  event.kind === "notice" ? event.level === "info" : ["certificates reloaded", "disk recovered"].includes(event.kind);

/** The log line for an event, without time and level; null for events of normal operation. */
export const eventText = (event: HostEvent | ReplicaEvent): string | null => (isNormal(event) ? null : logText(event));
