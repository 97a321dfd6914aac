import { isDeepStrictEqual } from "node:util";
import { holderRequest } from "../../store/coordinator/locks.ts";
import { prefixKeys } from "../../store/kv/prefix-keys.ts";
import { signalOf } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { type BytesLike, entryOf, toBytes } from "../kv/entries.ts";
import type { StoreCalls } from "../kv/store-calls.ts";
import { CompactedError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError } from "../service-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { type LeaseOptions, leaseSettings } from "./lease.ts";
import { headOfQueue, type Lock, queuePrefix } from "./lock.ts";
import { retryDuringOutages } from "./outages.ts";
import { startWatch } from "./watch.ts";

/** This client leads an election: it holds a lock with a value that others can read. */
export interface Leadership extends Lock {
  /** Changes the value without an election. @throws LockLostError. */
  proclaim(value: BytesLike, options?: CallOptions): Promise<void>;
}

/** The leader of an election, as others see it. */
export interface Leader {
  readonly value: Uint8Array;
  readonly token: number;
}

/** Waits until this client leads. */
export const campaign = async (
  host: CoordinatorHost,
  name: string,
  value: BytesLike,
  options: LeaseOptions,
): Promise<Leadership> => {
  const request = { prefix: queuePrefix("_elections", name), value: toBytes(value, "value"), waits: true };
  const lock = (await headOfQueue(host, name, request, leaseSettings("elect", options)))!;
  return Object.assign(lock, {
    async proclaim(next: BytesLike, own?: CallOptions) {
      const signal = signalOf("proclaim", own);
      await lock.put(lock.key, next, signal && { signal });
    },
  });
};

/** The leader, and the revision at which it was read. */
export const readLeader = async (
  store: StoreCalls,
  name: string,
  signal: AbortSignal | undefined,
): Promise<{ leader: Leader | null; revision: number }> => {
  const request = holderRequest(queuePrefix("_elections", name));
  const { response, revision } = replyOf("done", await store.query(request, "linearizable", signal));
  const [first] = response.entries.map(entryOf);
  return { leader: first === undefined ? null : { value: first.value, token: first.createRevision }, revision };
};

/** Reads the leader again after each change of the queue, until the signal is aborted or the client is closed. */
export async function* observeLeader(
  host: CoordinatorHost,
  name: string,
  options: CallOptions,
): AsyncGenerator<Leader | null> {
  const signal = signalOf("observe", options);
  const keys = prefixKeys(queuePrefix("_elections", name));
  if (host.isClosed) throw new ClientClosedError("no");
  let last: Leader | null | undefined;
  for (;;) {
    try {
      await host.ready(signal);
      const { leader, revision } = await retryDuringOutages(() => readLeader(host.store, name, signal));
      if (!isDeepStrictEqual(leader, last)) yield leader;
      last = leader;
      for await (const _change of startWatch(host, keys, { ...(signal && { signal }), fromRevision: revision + 1 }))
        break;
    } catch (error) {
      if (signal?.aborted === true) return;
      if (error instanceof ClientClosedError && error.cause === undefined) return;
      if (!(error instanceof CompactedError)) throw error;
    }
  }
}
