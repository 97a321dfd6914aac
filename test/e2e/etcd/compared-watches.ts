// Compares watches. Servers may batch events differently, so each watch is compared by the sequence of its events.
import type { Encodable } from "../../../src/service/server/frontends/etcd/schema/message-types.ts";
import type { EtcdCall } from "../../support/etcd-client.ts";
import type { RandomRequests } from "./random-requests.ts";
import { type Plain, plainOf, type ServerPair, type Side } from "./server-pair.ts";

/** etcd drops a progress request while a watch is behind, so it is repeated. */
const progressRetryMs = 20;

/** One call of `Watch`, and what it has received for each id. */
class RecordedStream {
  readonly received: Record<string, Plain[]> = {};
  readonly #call: EtcdCall<"Watch">;

  constructor({ client, metadata }: Side) {
    this.#call = client.open("Watch", metadata);
  }

  send(request: Encodable<"WatchRequest">): this {
    this.#call.send(request);
    return this;
  }

  /** Records responses up to one that passes the test, and returns that. */
  async until(isLast: (response: Plain) => boolean): Promise<Plain> {
    for (;;) {
      const response = plainOf("Watch", "response", (await this.#call.next())!);
      const { watch_id: id, events, created, canceled } = response;
      const records = created || canceled ? [response] : events;
      if (id !== "-1" && records.length > 0) this.received[id] = [...(this.received[id] ?? []), ...records];
      if (isLast(response)) return response;
    }
  }

  async reach(revision: number): Promise<void> {
    const timer = setInterval(() => this.send({ progress_request: {} }), progressRetryMs);
    try {
      await this.until(({ watch_id: id, created, header }) => id === "-1" && !created && +header.revision >= revision);
    } finally {
      clearInterval(timer);
    }
  }

  close(): void {
    this.#call.cancel();
  }
}

/** Opens some watches on one stream, lets `write` change keys, and cancels one watch. `write` must not compact. */
export const compareWatches = async (
  pair: ServerPair,
  requests: RandomRequests,
  write: () => Promise<void>,
): Promise<void> => {
  const streams = new Map(pair.sides.map((side) => [side, new RecordedStream(side)]));
  const watches = [requests.watch(), ...requests.some(3, () => requests.watch())];
  const compare = (run: (stream: RecordedStream) => Promise<Plain>): Promise<Plain> =>
    pair.compare(
      () => watches.map((create_request) => plainOf("Watch", "request", { create_request })),
      (side) => run(streams.get(side)!),
    );
  const isCompacted = ({ start_revision: start }: Plain): boolean => start > 0 && start < requests.compacted;
  // etcd reports no more progress on a stream once one of its watches has ended as compacted.
  const created = isCompacted(watches[0]) ? watches.slice(0, 1) : watches.filter((watch) => !isCompacted(watch));
  const startRevision = Math.max(...created.map(({ start_revision: start }) => Number(start)));
  const ids: string[] = [];
  for (const create_request of created) {
    const response = await compare((stream) => stream.send({ create_request }).until(({ created }) => created));
    pair.outcomes.add(`Watch: ${response.cancel_reason.replace(/.*etcdserver: /, "") || "done"}`);
    if (!response.canceled) ids.push(response.watch_id);
  }
  if (ids.length > 0 && isCompacted(watches[0])) {
    await compare((stream) => stream.until(({ canceled }) => canceled));
    pair.outcomes.add("Watch: compacted");
  } else if (ids.length > 0) {
    await write();
    if (requests.revision >= startRevision) {
      await compare((stream) => stream.reach(requests.revision).then(() => stream.received));
      const cancel_request = { watch_id: requests.random.pick(ids) as Plain };
      await compare((stream) => stream.send({ cancel_request }).until(({ canceled }) => canceled));
    }
  }
  for (const stream of streams.values()) stream.close();
};
