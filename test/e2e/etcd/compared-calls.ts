// Random calls of KV and Lease, whose responses are compared.
import type { RandomRequests } from "./random-requests.ts";
import { type Plain, plainOf, type ServerPair } from "./server-pair.ts";

type Step = (pair: ServerPair, requests: RandomRequests) => Promise<Plain>;

/** The chunks of a stream may differ, so they are merged. */
const rangeStream: Step = (pair, requests) => {
  const range = requests.range();
  // quorate refuses a sort target without an order. etcd sorts each chunk, and then skips or repeats keys.
  const request = range.sort_order === 0 ? { ...range, sort_target: 0 } : range;
  return pair.compare(
    () => ["RangeStream", plainOf("RangeStream", "request", request)],
    async ({ client, metadata }) => {
      const call = client.open("RangeStream", metadata).send(request).end();
      const chunks: Plain[] = [];
      for (let chunk = await call.next(); chunk !== null; chunk = await call.next())
        chunks.push(plainOf("RangeStream", "response", chunk).range_response);
      return { ...chunks.at(-1), kvs: chunks.flatMap(({ kvs }) => kvs) };
    },
  );
};

const invalid: Step = (pair, requests) => {
  const operation = requests.invalid();
  const { request_put: put, request_range: range, request_delete_range: deletion, request_txn: txn } = operation;
  if (requests.oneIn(2)) return pair.call("Txn", { [requests.random.pick(["success", "failure"])]: [operation] });
  if (put) return pair.call("Put", put);
  if (range) return pair.call("Range", range);
  return deletion ? pair.call("DeleteRange", deletion) : pair.call("Txn", txn!);
};

/** Each server chooses its own id. The lease is revoked before it can expire. */
const shortLease: Step = async (pair, { random }) => {
  const ids = new Map<unknown, Plain>();
  const granted = await pair.call("LeaseGrant", { TTL: random.pick([-1, 0, 1, 2, 3]) }, ({ ID, ...rest }, side) => {
    ids.set(side, ID);
    return { ...rest, isPositive: BigInt(ID) > 0n };
  });
  for (const side of pair.sides)
    if (ids.has(side)) await side.client.call("LeaseRevoke", { ID: ids.get(side) }, side.metadata).catch(() => null);
  return granted;
};

/** The remaining time depends on clocks, and etcd lists keys in no order. */
const timeToLive: Step = (pair, requests) =>
  pair.call("LeaseTimeToLive", { ID: requests.lease(), keys: requests.oneIn(2) }, (response) => {
    const usedSeconds = response.grantedTTL - response.TTL;
    const TTL = response.TTL > 0 && usedSeconds >= 0 && usedSeconds < 3_600 ? "nearly all" : response.TTL;
    return { ...response, TTL, keys: response.keys.sort() };
  });

const listLeases: Step = (pair) =>
  pair.call("LeaseLeases", {}, ({ header, leases }) => ({ header, ids: leases.map(({ ID }: Plain) => ID).sort() }));

const transaction: Step = async (pair, requests) => {
  const response = await pair.call("Txn", requests.transaction());
  const text = JSON.stringify(response);
  if (text.includes("response_put") && /"deleted":"[1-9]/.test(text)) requests.rewrites.add(+response.header.revision);
  return response;
};

const steps: readonly (readonly [weight: number, step: Step])[] = [
  [56, (pair, requests) => pair.call("Put", requests.put())],
  [34, (pair, requests) => pair.call("Range", requests.range())],
  [4, rangeStream],
  [8, (pair, requests) => pair.call("DeleteRange", requests.delete())],
  [70, transaction],
  [6, invalid],
  [10, (pair, requests) => pair.call("LeaseGrant", requests.grant())],
  [1, shortLease],
  [3, (pair, requests) => pair.call("LeaseRevoke", { ID: requests.lease() })],
  [3, (pair, requests) => pair.call("LeaseKeepAlive", { ID: requests.lease() })],
  [4, timeToLive],
  [1, listLeases],
];
const weighted = steps.flatMap(([weight, step]) => Array<Step>(weight).fill(step));

/** Makes a number of calls that do not compact. */
export const compareCalls = async (pair: ServerPair, requests: RandomRequests, count: number): Promise<void> => {
  for (let made = 0; made < count; made++) {
    const { header } = await requests.random.pick(weighted)(pair, requests);
    requests.revision = Math.max(requests.revision, Number(header?.revision ?? 0));
  }
};

export const compareCompaction = async (pair: ServerPair, requests: RandomRequests): Promise<void> => {
  const revision = requests.revision < 100 && requests.oneIn(2) ? 0 : requests.anyRevision();
  if (requests.rewrites.has(Number(revision))) return;
  const { code } = await pair.call("Compact", { revision, physical: requests.oneIn(2) });
  if (code === undefined) requests.compacted = Number(revision);
  // The hash functions differ. For the revision of a compaction, etcd repeats its answer from before that compaction.
  await pair.call(
    "HashKV",
    { revision: Math.max(requests.compacted + 1, requests.nearRevision()) },
    ({ hash, ...rest }) => rest,
  );
};
