import type { NodeId } from "../../../model/index.ts";
import { timerMs } from "../../host/timers/timer-limit.ts";
import { QueryError } from "../service-errors.ts";
import type { ServerConnections } from "./server-connections.ts";

/**
 * The connection is paused when more than this many parts are buffered for a reader. A part has about 256 KiB, or a
 * single value.
 */
const partsBufferedMax = 32;
/** Up to this many unwanted parts are received and discarded, which costs less than reconnecting to stop them. */
const partsDiscardedMax = 16;

interface Stream<Result> {
  readonly parts: Result[];
  /** The replica that sends the parts; null before the first one. */
  source: NodeId | null;
  end: "complete" | Error | null;
  wake: () => void;
}

/** Flow control for results that are read part by part. The client's module chooses the replica, as for any query. */
export class ResultStreams<Result> {
  readonly #streams = new Map<number, Stream<Result>>();
  readonly #connections: ServerConnections;
  readonly #timeoutMs: number;

  constructor(connections: ServerConnections, timeoutMs: number) {
    this.#connections = connections;
    this.#timeoutMs = timeoutMs;
  }

  /** The parts of the query with this id. `last` is its outcome, the last part. @throws QueryError, ClientClosedError. */
  async *read(id: number, last: Promise<Result>): AsyncGenerator<Result, void> {
    const stream: Stream<Result> = { parts: [], source: null, end: null, wake: () => undefined };
    const finish = (end: Stream<Result>["end"], ...parts: Result[]): void => {
      stream.parts.push(...parts);
      stream.end = end;
      stream.wake();
    };
    this.#streams.set(id, stream);
    last.then((part) => finish("complete", part), finish);
    try {
      for (;;) {
        if (stream.parts.length < partsBufferedMax / 2) this.#resume(stream);
        if (stream.parts.length > 0) yield stream.parts.shift()!;
        else if (stream.end === null) await this.#next(stream);
        else if (stream.end === "complete") return;
        else throw stream.end;
      }
    } finally {
      this.#streams.delete(id);
      this.#resume(stream);
    }
  }

  /** Takes a part that is not the last one. */
  add(id: number, part: Result, source: NodeId): void {
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    stream.source = source;
    stream.parts.push(part);
    if (stream.parts.length >= partsBufferedMax) this.#connections.pause(source);
    stream.wake();
  }

  /**
   * Stops a replica from sending a long result that is unwanted, because the reader has left or gets the result from
   * another replica. A result may have gigabytes, and a replica stops sending it only when the connection ends.
   */
  stopUnwanted(
    from: NodeId,
    { id, number }: { readonly id: number; readonly number: number },
    isPending: boolean,
  ): void {
    const source = this.#streams.get(id)?.source ?? from;
    if (number >= partsDiscardedMax && (!isPending || source !== from)) this.#connections.reconnect(from);
  }

  #resume({ source }: Stream<Result>): void {
    if (source !== null) this.#connections.resume(source);
  }

  #next(stream: Stream<Result>): Promise<void> {
    return new Promise((resolve, reject) => {
      // Until the first part, the module's timeout applies.
      const late =
        stream.source === null
          ? undefined
          : setTimeout(() => reject(new QueryError("timeout")), timerMs(this.#timeoutMs));
      stream.wake = () => {
        clearTimeout(late);
        resolve();
      };
    });
  }
}
