import type { EventId, TraceEvent, TraceHeader, TraceKind } from "../../model/index.ts";
import { type Fields, isFields, parseWithBigInts } from "./exact-json.ts";

const journalEventsMax = 300_000;
const journalLengthMax = 64 * 1024 * 1024;
/** The trace has only the beginning of a message that is longer than this. */
const messageLengthMax = 16 * 1024;

/** An event before its conversion to a trace event: processes are given by name, and the message is unparsed text. */
export interface Entry {
  readonly kind: TraceKind;
  readonly node?: string;
  readonly peer?: string;
  readonly cause?: EventId | undefined;
  readonly name?: string;
  readonly line?: string;
  readonly isStale?: boolean;
  readonly data?: unknown;
  /** The two sides of a partition. */
  readonly sides?: readonly [readonly string[], readonly string[]];
}

/**
 * A message as the trace shows it. Its `type` is renamed to `kind`, because diagrams label messages by that field.
 * `msg_id` and `in_reply_to` are dropped, since the arrows give the same information.
 */
const shownMessage = (line: string, isStale: boolean): unknown => {
  if (line.length > messageLengthMax) return { kind: "long message", beginning: line.slice(0, 200) };
  const { body } = parseWithBigInts(line) as Fields;
  if (!isFields(body)) return body;
  const { type, kind, msg_id: _id, in_reply_to: _request, ...fields } = body;
  const name = typeof type === "string" ? type : "untyped";
  return { kind: isStale ? `STALE ${name}` : name, ...(kind === undefined ? {} : { kind_: kind }), ...fields };
};

/** Records the events of a run for its trace file, until it is full. */
export class Journal {
  readonly #now: () => number;
  readonly #entries: Entry[] = [];
  readonly #times: number[] = [];
  #length = 0;
  /** The time from which events are missing. */
  fullAt: number | undefined;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Returns the id of the event, or undefined if the journal is full. */
  add(entry: Entry): EventId | undefined {
    if (this.fullAt !== undefined) return undefined;
    this.#length += entry.line?.length ?? 0;
    if (this.#entries.length === journalEventsMax || this.#length > journalLengthMax) {
      this.fullAt = this.#now();
      return undefined;
    }
    this.#times.push(this.#now());
    return this.#entries.push(entry) - 1;
  }

  /** The lanes of the trace: the addresses that take part in any event, in their given order. */
  lanes(addresses: readonly string[]): TraceHeader["nodes"] {
    const used = new Set<string | undefined>();
    for (const { node, peer } of this.#entries) used.add(node).add(peer);
    return addresses.filter((name) => used.has(name)).map((name, id) => ({ id, name }));
  }

  *events(lanes: TraceHeader["nodes"]): Generator<TraceEvent> {
    const ids = new Map<string | undefined, number>(lanes.map(({ id, name }) => [name, id]));
    for (const [id, { kind, node, peer, cause, name, line, isStale = false, data, sides }] of this.#entries.entries()) {
      const [left, right] = sides?.map((side) => side.map((one) => ids.get(one))) ?? [];
      const details = line !== undefined ? shownMessage(line, isStale) : sides === undefined ? data : { left, right };
      const at = Math.round(this.#times[id]! * 1_000) / 1_000;
      yield { id, kind, at, node: ids.get(node), peer: ids.get(peer), cause, name, data: details };
    }
  }
}
