import type { CommandFailure, QueryFailure } from "../../replication/outcome.ts";
import type { Refused, ToClient, ToReplica } from "../../replication/service-messages.ts";
import { heading, sample } from "../admin/metric-format.ts";
import { Histogram, histogramMetric } from "../admin/metric-histogram.ts";
import { type Instant, Stopwatch } from "../admin/metric-stopwatch.ts";
import { slowMsMin } from "../log/request-log.ts";

type Code = "ok" | Refused<CommandFailure | QueryFailure>;

/** The codes that a replica sends. A client produces the other failures, such as `timeout`, by itself. */
const sessionCodes: readonly Code[] = ["ok", "not leader", "overloaded", "disk full", "too many sessions"];
const commandCodes: readonly Code[] = [
  "ok",
  "not leader",
  "overloaded",
  "disk full",
  "session expired",
  "answer forgotten",
  "too many commands",
  "malformed",
  "machine failed",
];
const queryCodes: readonly Code[] = ["ok", "not leader", "overloaded", "too large", "machine failed"];

/** The most batches of one connection and method that are timed at once. It bounds memory and the time of a search. */
const timedBatchesMax = 256;

/** The answered requests of one method. */
class MethodMetrics {
  readonly labels: string;
  readonly durations = new Histogram();
  readonly #codes: readonly Code[];
  /** By position in `#codes`. The last entry counts other codes, which a leader with a later release may send. */
  readonly #counts: Float64Array;

  constructor(method: string, codes: readonly Code[]) {
    this.labels = `method="${method}"`;
    this.#codes = codes;
    this.#counts = new Float64Array(codes.length + 1);
  }

  count(code: Code, requests: number): void {
    const at = this.#codes.indexOf(code);
    this.#counts[at < 0 ? this.#codes.length : at]! += requests;
  }

  samples(name: string): string {
    return [...this.#codes, "other"]
      .map((code, at) => sample(name, `code="${code}",${this.labels}`, this.#counts[at]!))
      .join("");
  }
}

type SlowListener = (ms: number, code: Code) => void;

/** The start times of a connection's unanswered batches, by the number of the first request in each. */
class PendingBatches {
  readonly #onSlow: SlowListener | undefined;
  /** Only the first `#size` entries count. A `Map` would allocate as entries come and go. */
  readonly #keys: number[] = [];
  readonly #starts: Instant[] = [];
  /** A watch does not count as slow. */
  readonly #areWatches: boolean[] = [];
  #size = 0;

  constructor(onSlow: SlowListener | undefined) {
    this.#onSlow = onSlow;
  }

  /** At the limit, the batch replaces the last entry. So requests that are never answered can't stop the timing. */
  add(key: number, start: Instant, isWatch = false): void {
    if (this.#size < timedBatchesMax) this.#size++;
    this.#keys[this.#size - 1] = key;
    this.#starts[this.#size - 1] = start;
    this.#areWatches[this.#size - 1] = isWatch;
  }

  /** `code` is that of the answer; undefined if the batch goes on waiting. */
  take(key: number | undefined, code?: Code): Instant | undefined {
    for (let at = 0; at < this.#size; at++) {
      if (this.#keys[at] !== key) continue;
      const start = this.#starts[at]!;
      if (code !== undefined && !this.#areWatches[at]) this.#reportIfSlow(start, code);
      this.#size--;
      this.#keys[at] = this.#keys[this.#size]!;
      this.#starts[at] = this.#starts[this.#size]!;
      this.#areWatches[at] = this.#areWatches[this.#size]!;
      return start;
    }
    return undefined;
  }

  clear(): void {
    this.#size = 0;
  }

  #reportIfSlow(start: Instant, code: Code): void {
    const ms = performance.now() - start.ms;
    if (ms >= slowMsMin) this.#onSlow?.(ms, code);
  }
}

/** The unanswered requests of one connection. */
export class PendingRequests {
  readonly open: PendingBatches;
  readonly command: PendingBatches;
  readonly query: PendingBatches;

  constructor(onSlow?: (method: string, ms: number, code: Code) => void) {
    const batchesOf = (method: string): PendingBatches => new PendingBatches(onSlow?.bind(null, method));
    this.open = batchesOf("open");
    this.command = batchesOf("command");
    this.query = batchesOf("query");
  }
}

/**
 * Counts and times the requests of the native protocol. Requests travel in batches, so the work is done once for each
 * message. A batch is timed until its first response, which counts once for each request that it answers.
 */
export class RequestMetrics {
  readonly #stopwatch = new Stopwatch();
  readonly #open = new MethodMetrics("open", sessionCodes);
  readonly #command = new MethodMetrics("command", commandCodes);
  readonly #query = new MethodMetrics("query", queryCodes);

  onRequest(pending: PendingRequests, request: ToReplica<unknown>): void {
    if (request.kind === "execute") pending.command.add(request.run.first, this.#stopwatch.start());
    else if (request.kind === "open") pending.open.add(request.token, this.#stopwatch.start());
    else if (request.kind === "query" && request.ids.length > 0)
      pending.query.add(request.ids[0]!, this.#stopwatch.start(), request.follows);
  }

  onResponse({ open, command, query }: PendingRequests, response: ToClient<unknown, unknown>): void {
    switch (response.kind) {
      case "opened":
        return this.#answered(this.#open, open.take(response.token, "ok"), "ok", 1);
      case "open refused":
        return this.#answered(this.#open, open.take(response.token, response.why), response.why, 1);
      case "executed":
        for (const end of response.ends)
          this.#command.count(end.kind === "answer" ? "ok" : end.kind === "refused" ? end.why : end.kind, 1);
        return this.#time(this.#command, command.take(response.first, "ok"), response.ends.length);
      case "commands refused":
        return this.#answered(this.#command, command.take(response.first, response.why), response.why, response.count);
      case "results":
        return this.#answered(this.#query, query.take(response.ids[0], "ok"), "ok", response.ids.length);
      case "queries refused":
        return this.#answered(
          this.#query,
          query.take(response.ids[0], response.why),
          response.why,
          response.ids.length,
        );
      case "part":
        if (response.isLast) this.#query.count("ok", 1);
        return this.#time(this.#query, query.take(response.id, "ok"), 1);
      case "held":
      case "pushed":
        // The time until a change happens is not latency.
        return void query.take(response.ids[0]);
      case "redirect":
        open.clear();
        return command.clear();
      default:
    }
  }

  text(): string {
    const all = [this.#open, this.#command, this.#query];
    const durations = all.map(({ labels, durations }) => [labels, durations] as const);
    return (
      heading("quorate_requests_total", "Answered requests of the native protocol.", "counter") +
      all.map((method) => method.samples("quorate_requests_total")).join("") +
      histogramMetric("quorate_request_duration_seconds", "Time until a native request is answered.", durations)
    );
  }

  #answered(method: MethodMetrics, start: Instant | undefined, code: Code, requests: number): void {
    method.count(code, requests);
    this.#time(method, start, requests);
  }

  #time({ durations }: MethodMetrics, start: Instant | undefined, requests: number): void {
    if (start !== undefined) this.#stopwatch.stop(start, durations, requests);
  }
}
