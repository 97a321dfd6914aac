import type { Output } from "../../../../../client/backup/export-backup.ts";
import { grouped } from "../../../../../model/text/numbers.ts";
import { CliError } from "../../../../../runners/cli-error.ts";
import { exitUnavailable } from "../../../../../runners/exit-code.ts";
import { storeMachine } from "../../../../../store/index.ts";
import { packageVersion } from "../../../../../wire/package-version.ts";
import { SnapshotWriter } from "../../../../../wire/snapshot-format.ts";
import { writeNewFile } from "../../../../options/new-file.ts";
import { ProgressLine } from "../../../../terminal/progress.ts";
import { print, printJson } from "../../../../terminal/terminal.ts";
import { readingSnapshot, snapshotJson, snapshotText } from "../snapshot-file.ts";
import { chunksOfEtcd, currentState, type EtcdState } from "./copy-etcd.ts";
import { type EtcdFlags, etcdOptionsOf } from "./etcd-options.ts";
import { EtcdSource } from "./etcd-source.ts";

interface Copied extends EtcdState {
  readonly leases: number;
  /** The revision of etcd after the copy. */
  readonly latestRevision: number;
}

const writeSnapshot = async (source: EtcdSource, output: Output): Promise<Copied> => {
  const state = await currentState(source);
  const { clusterId: cluster, revision, keys: entries } = state;
  const { name: machine, version } = storeMachine();
  const writer = new SnapshotWriter();
  const write = (parts: readonly Uint8Array[]): Promise<void> => output.write(Buffer.concat(parts));
  const origin = { source: "etcd", cluster, member: 0, release: packageVersion, savedAt: new Date().toISOString() };
  await write(writer.begin({ ...origin, index: 1, machine, version, entries, revision }));
  await write(writer.add({ kind: "service", machine, version, timeMs: 0, addresses: new Map() }));
  let [keys, leases] = [0, 0];
  const progress = new ProgressLine(() => `copying from etcd · ${grouped(keys)} of ${grouped(entries)} keys`);
  try {
    for await (const chunk of chunksOfEtcd(source, revision)) {
      await write(writer.add({ kind: "machine", chunk }));
      keys += chunk.imported.entries.length;
      leases += chunk.imported.leases.length;
    }
  } finally {
    progress.end();
  }
  if (keys !== entries)
    throw new CliError(exitUnavailable, `etcd has counted ${entries} keys, but sent ${keys}: check its members`);
  await write(writer.end());
  return { ...state, leases, latestRevision: (await currentState(source)).revision };
};

/** `quorate snapshot from-etcd FILE`. */
export const fromEtcd = async (path: string, flags: EtcdFlags): Promise<number> => {
  using source = new EtcdSource(etcdOptionsOf(flags));
  const { revision, leases, latestRevision } = await writeNewFile(path, (output) => writeSnapshot(source, output));
  const verified = await readingSnapshot(path, "verifying", (reader) => reader.end());
  if (flags.json === true) {
    printJson({ ...snapshotJson(path, verified), leases, latestRevision });
    return 0;
  }
  print(`saved ${path}, with ${grouped(leases)} ${leases === 1 ? "lease" : "leases"}\n${snapshotText(verified)}`);
  print("Users, roles and the history of earlier revisions are not copied.\n");
  if (latestRevision > revision)
    print(`etcd is at revision ${latestRevision} by now. To lose no write, stop its clients and copy again.\n`);
  return 0;
};
