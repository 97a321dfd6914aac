import type { Consistency } from "../../../../replication/index.ts";
import type { EtcdAnswer, EtcdOperation, EtcdQuery } from "../../../../store/etcd/etcd-types.ts";
import { keyValueLimits } from "../../../../store/index.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import { consistencyOfCall } from "../call-effects.ts";
import { countOf } from "../schema/integers.ts";
import type { Encodable } from "../schema/message-types.ts";
import type { Output, Service } from "../service.ts";
import { accepted, codes, requestTooLarge, Status, statusOfRefusal } from "../statuses.ts";
import { deleteOf, putOf, rangeOf, transactionOf } from "./kv-requests.ts";
import { deleteResponseOf, keyValueOf, putResponseOf, rangeResponseOf, txnResponseOf } from "./kv-responses.ts";

type RangeResponse = Encodable<"RangeResponse">;

/** Marks a request as belonging to etcd's dialect. It changes the object in place, to avoid a copy. */
const inDialect = <Request extends object>(request: Request): Request & { readonly dialect: "etcd" } => {
  (request as { dialect?: "etcd" }).dialect = "etcd";
  return request as Request & { readonly dialect: "etcd" };
};

const write = (backend: Backend, operation: EtcdOperation, call: Call): Promise<EtcdAnswer> => {
  if (call.requestBytes > keyValueLimits.valueBytesMax) throw requestTooLarge;
  return backend.execute(inDialect(operation), call);
};

/**
 * Passes each part of a range to `send`, except the last part, which is returned. As in etcd, only the last part has
 * the header and the count.
 */
const readRange = async (
  backend: Backend,
  query: EtcdQuery,
  consistency: Consistency,
  call: Call,
  { send, output }: { readonly send: (piece: RangeResponse) => void; readonly output?: Output<never> },
): Promise<RangeResponse> => {
  let count: number | undefined;
  let last!: RangeResponse;
  await backend.queryParts(
    query,
    consistency,
    call,
    (part, isLast) => {
      const { revision, response } = accepted("done", part);
      const range = accepted("range", response);
      count ??= range.count;
      if (isLast) last = rangeResponseOf(backend.replica.header(revision), { ...range, count });
      else if (range.entries.length > 0) send({ kvs: range.entries.map(keyValueOf) });
    },
    output,
  );
  return last;
};

const isReadOnly = (operation: EtcdOperation): boolean =>
  operation.kind === "transaction"
    ? operation.success.every(isReadOnly) && operation.failure.every(isReadOnly)
    : operation.kind === "range";

const unordered = new Status(codes.unimplemented, "RangeStream does not support custom sort orders");
const filtered = new Status(codes.unimplemented, "RangeStream does not support revision filters");

export const kvService = (backend: Backend): Service => ({
  async Range(request, call, send) {
    const query = inDialect(rangeOf(request));
    const consistency = consistencyOfCall("Range", request);
    if (query.end !== undefined) return await readRange(backend, query, consistency, call, { send });
    const { revision, response } = accepted("done", await backend.query(query, consistency, call));
    return rangeResponseOf(backend.replica.header(revision), accepted("range", response));
  },
  async RangeStream(request, output, call) {
    const query = inDialect(rangeOf(request));
    const { key, sort, modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax } = query;
    if (key === "") throw statusOfRefusal({ why: "empty key" });
    if (sort !== undefined) throw unordered;
    if ((modRevisionMin ?? modRevisionMax ?? createRevisionMin ?? createRevisionMax) !== undefined) throw filtered;
    const send = (piece: RangeResponse): void => output.send({ range_response: piece });
    send(await readRange(backend, query, consistencyOfCall("RangeStream", request), call, { send, output }));
  },
  async Put(request, call) {
    const { revision, response } = accepted("done", await write(backend, putOf(request), call));
    return putResponseOf(backend.replica.header(revision), accepted("put", response));
  },
  async DeleteRange(request, call) {
    const { revision, response } = accepted("done", await write(backend, deleteOf(request), call));
    return deleteResponseOf(backend.replica.header(revision), accepted("delete", response));
  },
  async Txn(request, call) {
    const transaction = transactionOf(request);
    const reply = isReadOnly(transaction)
      ? await backend.query(inDialect(transaction), consistencyOfCall("Txn", request), call)
      : await write(backend, transaction, call);
    const { revision, response } = accepted("done", reply);
    return txnResponseOf(backend.replica.header(revision), revision, accepted("transaction", response));
  },
  async Compact(request, call) {
    const revision = countOf(request.revision);
    const answer = accepted("compacted", await backend.execute({ dialect: "etcd", kind: "compact", revision }, call));
    return { header: backend.replica.header(answer.revision) };
  },
});
