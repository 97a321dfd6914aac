import { setTimeout as sleep } from "node:timers/promises";
import { clone, equal } from "../../../model/index.ts";
import { ClientClosedError, QueryError } from "../service-errors.ts";

/** Starts to follow a query at some replica. It resolves with a result if that replica answers only once. */
export type Subscribe<Result> = (signal: AbortSignal, onResult: (result: Result) => void) => Promise<Result>;

/** The pause before a query is followed again. */
const againMs = 100;

const isLasting = (error: unknown): boolean =>
  !(error instanceof QueryError) || error.why === "machine failed" || error.why === "too large";

/** Each subscription begins with a linearizable read, so its results are no older than those of the last one. */
const keepSubscribed = async <Result>(
  subscribe: Subscribe<Result>,
  signal: AbortSignal,
  onResult: (result: Result) => void,
): Promise<void> => {
  while (!signal.aborted) {
    try {
      onResult(await subscribe(signal, onResult));
    } catch (error) {
      if (isLasting(error)) throw error;
    }
    await sleep(againMs, undefined, { signal });
  }
};

/** The results of a followed query. A slow reader gets only the latest. It ends when `signal` is aborted. */
export async function* followedResults<Result>(
  subscribe: Subscribe<Result>,
  signal: AbortSignal,
): AsyncGenerator<Result, void, undefined> {
  const left = new AbortController();
  let latest: { readonly result: Result } | undefined;
  let delivered: typeof latest;
  let end: { readonly error: unknown } | undefined;
  let wake = (): void => undefined;
  const onResult = (result: Result): void => {
    latest = { result };
    wake();
  };
  const onEnd = (error?: unknown): void => {
    end = { error };
    wake();
  };
  keepSubscribed(subscribe, AbortSignal.any([signal, left.signal]), onResult).then(onEnd, onEnd);
  try {
    while (!signal.aborted) {
      const isNew = latest !== delivered && (delivered === undefined || !equal(latest!.result, delivered.result));
      delivered = latest;
      // The reader may change what it gets.
      if (isNew) yield clone(delivered!.result);
      else if (end?.error instanceof ClientClosedError) return;
      else if (end !== undefined) throw end.error;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  } finally {
    left.abort();
  }
}
