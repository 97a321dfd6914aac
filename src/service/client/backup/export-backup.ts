import { createHash } from "node:crypto";
import type { Consistency } from "../../replication/index.ts";
import { prefixKeys } from "../../store/kv/prefix-keys.ts";
import type { ClusterFile } from "../../wire/index.ts";
import type { LoginOptions } from "../client-options.ts";
import { KeyValueClient } from "../index.ts";
import { bytesOf } from "../kv/latin1-bytes.ts";
import { streamRange } from "../kv/range-stream.ts";
import { endLine, entryLine, headerLine } from "./backup-format.ts";

/** What to export, and how. */
export interface ExportOptions extends LoginOptions {
  readonly cluster: ClusterFile;
  readonly prefix: string;
  readonly consistency: Consistency;
  readonly timeoutMs: number;
}

/** What was written. */
export interface Exported {
  readonly revision: number;
  readonly count: number;
  readonly sha256: string;
}

/**
 * Writes a backup of one revision in bounded memory.
 *
 * @throws what `streamRange` throws.
 */
export const exportBackup = async (options: ExportOptions, output: Output): Promise<Exported> => {
  const { cluster, prefix, consistency, ...connect } = options;
  await using client = await KeyValueClient.open({ cluster, ...connect });
  const keys = prefixKeys(bytesOf(Buffer.from(prefix)));
  // Wait for the cluster with a read: it honours the user's timeout, whereas the status request below does not.
  await client.range(prefix || "\0", { consistency, countOnly: true });
  const source = { cluster: cluster.cluster, origin: await originOf(client), prefix: prefix || undefined };
  const hash = createHash("sha256");
  let revision: number | null = null;
  let count = 0;
  for await (const part of streamRange(client, keys, consistency)) {
    const { entries, count: total } = part;
    let text = revision === null ? headerLine({ ...source, revision: part.revision, count: total }) : "";
    revision = part.revision;
    for (const entry of entries) text += entryLine(entry);
    count += entries.length;
    const bytes = Buffer.from(text);
    hash.update(bytes);
    await output.write(bytes);
  }
  const sha256 = hash.digest("hex");
  await output.write(endLine({ count, sha256 }));
  return { revision: revision!, count, sha256 };
};

/** A sink with back-pressure: `write` resolves when it can take more. */
export interface Output {
  readonly write: (bytes: string | Uint8Array) => Promise<void>;
}

/** The number that distinguishes this cluster from others with its name; undefined before the first epoch. */
const originOf = async ({ connection }: KeyValueClient): Promise<number | undefined> =>
  [...(await connection.status()).values()].find((report) => report?.origin !== undefined)?.origin;
