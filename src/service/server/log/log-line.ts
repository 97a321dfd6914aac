import { Console } from "node:console";
import type { NodeId } from "../../../model/index.ts";
import type { HostEvent } from "../../host/index.ts";
import { eventLevel, logText } from "../replica/event-text.ts";
import type { LogLevel, ReplicaEvent } from "../replica/replica-event.ts";
import { safeLine } from "./safe-text.ts";

/** Writes one line of the log to stderr. */
export const writeLine = (level: LogLevel, text: string): void => {
  const line = `${new Date().toISOString()} ${level.toUpperCase().padEnd(5)} ${safeLine(text)}`;
  // Write through a console, which ignores errors: the stream may be a file on the disk that has just become full.
  new Console(process.stderr).log("%s", line);
};

/** The `onEvent` of a replica that logs to stderr. */
export const logEventsOf =
  (member: NodeId, omitsRoutine = false) =>
  (event: HostEvent | ReplicaEvent): void => {
    if (omitsRoutine && event.kind === "notice" && event.isRoutine === true) return;
    const text = logText(event);
    if (text !== null) writeLine(eventLevel(event), `replica ${member}: ${text}`);
  };
