import type { Entry } from "../../../client/kv/entries.ts";
import { entryJson } from "../../../client/kv/entry-json.ts";
import type { KeyValueClient } from "../../../client/kv/key-value-client.ts";
import { bytesOf } from "../../../client/kv/latin1-bytes.ts";
import { compare, op } from "../../../client/kv/operations.ts";
import { RangeBrokenError, streamRange } from "../../../client/kv/range-stream.ts";
import { prefixKeys } from "../../../store/kv/prefix-keys.ts";
import { cursorOf, type KeyRequest } from "./http-request.ts";
import { conditionFailed } from "./preconditions.ts";
import { type Reply, refusal } from "./reply.ts";

/** A page ends once it has this many bytes of keys and values. */
const pageBytes = 1024 * 1024;

const noSuchKey = refusal(404, "no such key", "there is no such key");
const etagOf = (revision: number) => ({ etag: `"${revision}"` });
const consistencyOf = ({ flags }: KeyRequest) => (flags.has("serializable") ? "serializable" : "linearizable");

/** `GET /kv/KEY`. */
export const getKey = async (client: KeyValueClient, request: KeyRequest): Promise<Reply> => {
  const entry = await client.get(request.key, consistencyOf(request));
  if (entry === null) return noSuchKey;
  const body = request.flags.has("raw") ? entry.value : entryJson(entry);
  return { status: 200, body, headers: etagOf(entry.modRevision) };
};

/** `GET /kv/PREFIX?prefix`. The range is read in parts, since a thousand values may not fit into a replica's memory. */
export const listKeys = async (client: KeyValueClient, asked: KeyRequest): Promise<Reply> => {
  const keys = prefixKeys(bytesOf(asked.key));
  const after = asked.after === null ? "" : bytesOf(asked.after);
  // Read from the key `after` itself and then skip it, because its successor may exceed the maximum length of a key.
  const request = { ...keys, key: [after, keys.key].sort()[1]!, limit: asked.limit + 2 };
  const entries: Entry[] = [];
  let bytes = 0;
  let revision = 0;
  const page = (hasMore: boolean): Reply => {
    const next = hasMore ? cursorOf(entries.at(-1)!.key) : null;
    return { status: 200, body: { revision, entries: entries.map(entryJson), next } };
  };
  try {
    for await (const part of streamRange(client, request, consistencyOf(asked))) {
      revision = part.revision;
      for (const entry of part.entries.filter(({ key }) => asked.after?.equals(key) !== true)) {
        if (entries.length === asked.limit || bytes >= pageBytes) return page(true);
        entries.push(entry);
        bytes += entry.key.length + entry.value.length;
      }
    }
  } catch (error) {
    // The keys so far are a valid page.
    if (error instanceof RangeBrokenError && entries.length > 0) return page(true);
    throw error;
  }
  return page(false);
};

/** `PUT /kv/KEY`, or `DELETE` if there is no value. */
export const writeKey = async (
  client: KeyValueClient,
  { key, condition }: KeyRequest,
  value: Buffer | null,
  signal: AbortSignal,
): Promise<Reply> => {
  const transaction = client.transaction().andThen<[unknown]>(value === null ? op.delete(key) : op.put(key, value));
  if (condition !== null)
    transaction.if(condition === "any" ? compare.exists(key) : compare.modRevision(key, "=", condition));
  const { succeeded, revision, results } = await transaction.commit({ signal });
  if (!succeeded) return conditionFailed;
  if (value !== null) return { status: 200, body: { revision }, headers: etagOf(revision) };
  return results[0] === 0 ? noSuchKey : { status: 200, body: { revision } };
};
