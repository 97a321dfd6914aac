// Converts the store's responses to etcd's responses.
import { arrayOf } from "../../../../client/kv/latin1-bytes.ts";
import type { EtcdKeyValue, EtcdResponse } from "../../../../store/etcd/etcd-types.ts";
import { hasWritten } from "../../../../store/kv/transaction.ts";
import { int64Of } from "../schema/integers.ts";
import type { Encodable } from "../schema/message-types.ts";

type Header = Encodable<"ResponseHeader">;
type Of<Kind> = EtcdResponse & { readonly kind: Kind };

export const keyValueOf = (entry: EtcdKeyValue): Encodable<"KeyValue"> => ({
  key: arrayOf(entry.key),
  create_revision: entry.createRevision,
  mod_revision: entry.modRevision,
  version: entry.version,
  value: typeof entry.value === "string" ? arrayOf(entry.value) : entry.value,
  lease: int64Of(entry.lease ?? 0),
});

export const rangeResponseOf = (header: Header, { entries, more, count }: Of<"range">): Encodable<"RangeResponse"> => ({
  header,
  kvs: entries.map(keyValueOf),
  more,
  count,
});

export const putResponseOf = (header: Header, { previous }: Of<"put">): Encodable<"PutResponse"> => ({
  header,
  prev_kv: previous && keyValueOf(previous),
});

export const deleteResponseOf = (header: Header, response: Of<"delete">): Encodable<"DeleteRangeResponse"> => ({
  header,
  deleted: response.deleted,
  prev_kvs: response.previous?.map(keyValueOf),
});

/**
 * Each operation's response has the revision that the operation saw: the old revision before the first write, and the
 * new revision from then on.
 */
export const txnResponseOf = (header: Header, revision: number, root: Of<"transaction">): Encodable<"TxnResponse"> => {
  let seen = hasWritten(root) ? revision - 1 : revision;
  const responseOf = (response: EtcdResponse): Encodable<"ResponseOp"> => {
    if (response.kind === "transaction")
      return {
        response_txn: { header: {}, succeeded: response.succeeded, responses: response.responses.map(responseOf) },
      };
    if (hasWritten(response)) seen = revision;
    if (response.kind === "put") return { response_put: putResponseOf({ revision: seen }, response) };
    if (response.kind === "range") return { response_range: rangeResponseOf({ revision: seen }, response) };
    return { response_delete_range: deleteResponseOf({ revision: seen }, response) };
  };
  return { header, succeeded: root.succeeded, responses: root.responses.map(responseOf) };
};
