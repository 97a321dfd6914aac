import { grouped } from "../../../../model/text/numbers.ts";
import { queuePrefix } from "../../../../service/client/coordination/lock.ts";
import type { Entry, KeyValueClient } from "../../../../service/client/index.ts";
import { bytesJson } from "../../../../service/client/kv/entry-json.ts";
import { arrayOf } from "../../../../service/client/kv/latin1-bytes.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { quotedBytes } from "../quoted-bytes.ts";
import { exitNot } from "../with-client.ts";

const placeJson = ({ value, createRevision, lease }: Entry): object => ({
  ...bytesJson("value", value),
  token: createRevision,
  lease: lease ?? null,
});

const queueText = (queue: readonly Entry[], first: string): string => {
  const rows = queue.map(({ value, createRevision, lease }, at) => [
    at === 0 ? first : grouped(at),
    `${createRevision}`,
    `${lease ?? "-"}`,
    value.length === 0 ? "-" : quotedBytes(value),
  ]);
  const table = [["place", "token", "lease", "value"], ...rows];
  const widths = [0, 1, 2].map((column) => table.reduce((most, row) => Math.max(most, row[column]!.length), 0));
  return table.map((row) => `${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ")}\n`).join("");
};

/** Prints the holder of a lock or the leader of an election, and the waiters in their order. Returns the exit code. */
export const showQueue = async (
  client: KeyValueClient,
  folder: Parameters<typeof queuePrefix>[0],
  name: string,
  { json, signal }: { readonly json: boolean | undefined; readonly signal: AbortSignal },
): Promise<number> => {
  const queue = await client.list(arrayOf(queuePrefix(folder, name)), { signal });
  // Sorted here: a replica limits the size of a sorted range.
  queue.sort((one, other) => one.createRevision - other.createRevision);
  const first = folder === "_locks" ? "holder" : "leader";
  if (json === true) {
    const [head = null, ...waiters] = queue.map(placeJson);
    printJson({ [first]: head, waiters });
  } else print(queue.length === 0 ? `no ${first}` : queueText(queue, first));
  return queue.length === 0 ? exitNot : 0;
};
