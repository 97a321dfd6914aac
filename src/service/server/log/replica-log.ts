import { isError } from "../../../model/plain/realm.ts";
import type { HostEvent } from "../../host/index.ts";
import { refusalOf, repeatTopic, withAddress } from "../../host/transport/remote-address.ts";
import { RepeatSummary } from "../../host/transport/repeat-summary.ts";
import type { LogLevel, ReplicaEvent } from "../replica/replica-event.ts";
import { safeLine } from "./safe-text.ts";

type Event = HostEvent | ReplicaEvent;

/**
 * How many events of a topic pass before they are summarized. Each group has its own topics, so that a flood in one
 * can't hide the events of another.
 */
const passesMax = {
  /** Leaders, peers and the disk. These pass for long, since their order tells what happened. */
  cluster: 50,
  changes: 5,
  faults: 5,
  connections: 5,
  logins: 5,
  "slow requests": 5,
} as const;

type LogGroup = keyof typeof passesMax;

/** Adds a line to the log. Lines with the same topic are repeats; by default, those with the same text. */
export type Note = (group: LogGroup, level: LogLevel, text: string, topic?: string) => void;

/** Null for an event that is rare, that the transport has summarized, or by which programs follow the replica's state. */
const topicOf = (event: Event): readonly [LogGroup, string] | null => {
  switch (event.kind) {
    case "client refused": {
      const { why, address } = refusalOf(event.error);
      return ["connections", repeatTopic(why, address)];
    }
    case "certificates refused":
      return ["faults", event.error.message];
    case "machine failed":
      return ["faults", isError(event.error) ? String(event.error.message) : event.kind];
    case "removed":
    case "queue overflow":
    case "diverged":
      return ["faults", `${event.kind} ${event.peer}`];
    case "disk stuck":
    case "disk recovered":
      return ["cluster", "disk"];
    default:
      return null;
  }
};

/** Passes all events of a running replica to its `onEvent`, and summarizes repeats. */
export class ReplicaLog {
  readonly #onEvent: (event: Event) => void;
  readonly #groups = new Map<LogGroup, RepeatSummary<Event>>();

  constructor(onEvent: (event: Event) => void = () => undefined) {
    this.#onEvent = onEvent;
  }

  /** `count` is the number of occurrences that the event stands for. */
  readonly emit = (event: Event, count?: number): void => {
    const topic = topicOf(event);
    if (topic === null) this.#onEvent(event);
    else this.#summaryOf(topic[0]).add(topic[1], event, count);
  };

  readonly note: Note = (group, level, text, topic = text) =>
    this.#summaryOf(group).add(topic, { kind: "notice", level, text: safeLine(text) });

  /** Like `note`, for a line that `quorate up` leaves out. */
  readonly noteRoutine: Note = (group, level, text, topic = text) =>
    this.#summaryOf(group).add(topic, { kind: "notice", level, text: safeLine(text), isRoutine: true });

  /** Adds a line that ends with a client's address. Lines that differ only in the client's port are repeats. */
  noteFrom(group: LogGroup, level: LogLevel, text: string, address: string | undefined): void {
    this.note(group, level, withAddress(text, address), repeatTopic(text, address));
  }

  /** Adds a line that is never summarized, because outsiders can't cause it or each one matters. */
  readonly record = (level: LogLevel, text: string): void =>
    this.#onEvent({ kind: "notice", level, text: safeLine(text) });

  /** Like `record`, for a line that `quorate up` leaves out. */
  recordRoutine(text: string): void {
    this.#onEvent({ kind: "notice", level: "info", text: safeLine(text), isRoutine: true });
  }

  /** Reports the repeats that have only been counted so far. */
  flush(): void {
    for (const summary of this.#groups.values()) summary.flush();
  }

  #summaryOf(group: LogGroup): RepeatSummary<Event> {
    return this.#groups.getOrInsertComputed(
      group,
      () =>
        new RepeatSummary(passesMax[group], (event, repeats) => {
          const untold = event.kind === "machine failed" && { untold: (repeats?.count ?? 1) - 1 };
          this.#onEvent(repeats === undefined ? event : Object.assign({ repeats }, event, untold));
        }),
    );
  }
}
