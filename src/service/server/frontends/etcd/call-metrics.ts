import { heading, sample } from "../../admin/metric-format.ts";
import { Histogram, histogramMetric } from "../../admin/metric-histogram.ts";
import { type Instant, Stopwatch } from "../../admin/metric-stopwatch.ts";
import { grpcPathOf, type MethodName, methodNames, methods } from "./schema/methods.ts";
import { codes } from "./statuses.ts";

/** The names of gRPC's status codes in Go, by number. etcd's alerts select by these names. */
export const codeNames: readonly string[] = [
  "OK",
  "Canceled",
  "Unknown",
  "InvalidArgument",
  "DeadlineExceeded",
  "NotFound",
  "AlreadyExists",
  "PermissionDenied",
  "ResourceExhausted",
  "FailedPrecondition",
  "Aborted",
  "OutOfRange",
  "Unimplemented",
  "Internal",
  "Unavailable",
  "DataLoss",
  "Unauthenticated",
];

const typeNames = { unary: "unary", stream: "server_stream", duplex: "bidi_stream" } as const;

/** The methods that propose one command to the log. */
const proposing: readonly MethodName[] = ["Put", "DeleteRange", "Txn", "Compact", "LeaseGrant", "LeaseRevoke"];
/** The codes with which a proposal ends if the log has not answered it. */
const unanswered: readonly number[] = [codes.canceled, codes.unknown, codes.deadlineExceeded, codes.unavailable];

interface MethodCounts {
  readonly labels: string;
  started: number;
  /** By status code. */
  readonly handled: Float64Array;
  /** Null for a streaming method, since the client decides how long a stream lasts. */
  readonly durations: Histogram | null;
}

const countsFor = (method: MethodName): MethodCounts => {
  const [, service, name] = grpcPathOf(method).split("/");
  const [, kind] = methods[method];
  return {
    labels: `grpc_method="${name}",grpc_service="${service}",grpc_type="${typeNames[kind]}"`,
    started: 0,
    handled: new Float64Array(codeNames.length),
    durations: kind === "unary" ? new Histogram() : null,
  };
};

/**
 * `rate` misses the step with which a series appears. So a method has a series for every code from its first call on.
 * Before that it has only the series for `OK`, which keeps the page short.
 */
const handledSamples = ({ labels, started, handled }: MethodCounts): string =>
  (started === 0 ? codeNames.slice(0, 1) : codeNames)
    .map((name, code) => sample("grpc_server_handled_total", `grpc_code="${name}",${labels}`, handled[code]!))
    .join("");

/** Counts and times the calls of etcd's API, over gRPC and JSON, under the names that etcd uses. */
export class CallMetrics {
  readonly #methods = new Map(methodNames.map((method) => [method, countsFor(method)]));
  readonly #stopwatch = new Stopwatch();
  #proposalsFailed = 0;

  get proposalsFailed(): number {
    return this.#proposalsFailed;
  }

  /** Returns the start time, to be passed to `end`. */
  begin(method: MethodName): Instant {
    this.#methods.get(method)!.started++;
    return this.#stopwatch.start();
  }

  end(method: MethodName, start: Instant, code: number, mayHaveWritten: boolean): void {
    const { handled, durations } = this.#methods.get(method)!;
    handled[code]!++;
    if (durations !== null) this.#stopwatch.stop(start, durations);
    if (code === codes.ok || !mayHaveWritten) return;
    if (unanswered.includes(code) && proposing.includes(method)) this.#proposalsFailed++;
  }

  text(): string {
    const all = [...this.#methods.values()];
    const timed = all.flatMap(({ labels, started, durations }) =>
      durations === null || started === 0 ? [] : [[labels, durations] as const],
    );
    return (
      heading("grpc_server_started_total", "Calls of the etcd API that have begun.", "counter") +
      all.map(({ labels, started }) => sample("grpc_server_started_total", labels, started)).join("") +
      heading("grpc_server_handled_total", "Calls of the etcd API that have ended.", "counter") +
      all.map(handledSamples).join("") +
      histogramMetric("grpc_server_handling_seconds", "Duration of unary calls of the etcd API.", timed)
    );
  }
}
