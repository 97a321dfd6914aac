import { counted, grouped } from "../../../../../model/text/numbers.ts";
import type { Output } from "../../../../../service/client/backup/export-backup.ts";
import { noAccess, type Rules, rulesBytes } from "../../../../../service/store/auth/access-state.ts";
import { entriesOf } from "../../../../../service/store/auth/sorted-map.ts";
import { storeMachine } from "../../../../../service/store/index.ts";
import type { ImportedChunk } from "../../../../../service/store/snapshots/imported.ts";
import { importedRules } from "../../../../../service/store/snapshots/portable.ts";
import { packageVersion } from "../../../../../service/wire/package-version.ts";
import { SnapshotWriter } from "../../../../../service/wire/snapshot-format.ts";
import { CliError } from "../../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../../tools/errors/exit-code.ts";
import { escapeControls, wrapText } from "../../../../../tools/reports/text/terminal-text.ts";
import { writeNewFile } from "../../../../options/new-file.ts";
import { ProgressLine } from "../../../../terminal/progress.ts";
import { print, printJson, terminalOf } from "../../../../terminal/terminal.ts";
import { checkReplaceable, readingSnapshot, snapshotJson, snapshotText } from "../snapshot-file.ts";
import { rulesOfEtcd } from "./copy-access.ts";
import { chunksOfEtcd, currentState, type EtcdState } from "./copy-etcd.ts";
import { type EtcdFlags, etcdOptionsOf } from "./etcd-options.ts";
import { EtcdSource } from "./etcd-source.ts";

interface Copied extends EtcdState {
  readonly leases: number;
  /** The revision of etcd after the copy. */
  readonly latestRevision: number;
}

const userNames = ({ users }: Rules, hasPassword: boolean): readonly string[] =>
  entriesOf(users.byName).flatMap(([name, { password }]) => ((password !== null) === hasPassword ? [name] : []));

const writeSnapshot = async (source: EtcdSource, rules: Rules, output: Output): Promise<Copied> => {
  const state = await currentState(source);
  const { clusterId: cluster, revision, keys: entries } = state;
  const { name: machine, version } = storeMachine();
  const writer = new SnapshotWriter();
  const write = (parts: readonly Uint8Array[]): Promise<void> => output.write(Buffer.concat(parts));
  const origin = { source: "etcd", cluster, member: 0, release: packageVersion, savedAt: new Date().toISOString() };
  const [login] = userNames(rules, true);
  const access = { accessControl: rules.isEnabled, ...(login !== undefined && { login }) };
  await write(writer.begin({ ...origin, ...access, index: 1, machine, version, entries, revision }));
  await write(writer.add({ kind: "service", machine, version, timeMs: 0, addresses: new Map() }));
  if (rulesBytes(rules) > 0) await write(writer.add({ kind: "machine", chunk: importedRules(revision, rules) }));
  let keys = 0;
  let leases = 0;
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
  const { revision: latestRevision } = await currentState(source);
  // Continue at etcd's latest revision. Clients may have seen the revisions that etcd issued during the copy, so the
  // new cluster must not issue them again.
  const last: ImportedChunk = { imported: { revision: Math.max(revision, latestRevision), leases: [], entries: [] } };
  await write([...writer.add({ kind: "machine", chunk: last }), ...writer.end()]);
  return { ...state, leases, latestRevision };
};

/** What the operator must know about users, in paragraphs. */
const accessNotes = (rules: Rules, flags: EtcdFlags): readonly string[] => {
  if (flags.users === false) return ["Users and roles are not copied: the new cluster will serve every client."];
  const [login] = userNames(rules, true);
  const others = userNames(rules, false);
  const way =
    login === undefined
      ? "To set passwords, connect with a certificate of the user root."
      : `The user ${login} keeps its password, and can set the others.`;
  const passwords = `etcd does not reveal passwords. These users need a new one, unless they use certificates: ${others.join(", ")}`;
  return [
    rules.isEnabled
      ? `Access control is enabled, as in etcd. ${way}`
      : "Access control is off, as in etcd: the new cluster will serve every client.",
    ...(others.length === 0 ? [] : [passwords]),
  ];
};

/** `quorate snapshot from-etcd FILE`. */
export const fromEtcd = async (path: string, flags: EtcdFlags): Promise<number> => {
  const options = etcdOptionsOf(flags);
  await checkReplaceable(path, (header) => header.source === "etcd");
  using source = new EtcdSource(options);
  const { rules, revision, leases, latestRevision } = await writeNewFile(path, async (output) => {
    const rules = flags.users === false ? noAccess.rules : await rulesOfEtcd(source, options.login);
    return { rules, ...(await writeSnapshot(source, rules, output)) };
  });
  const verified = await readingSnapshot(path, "verifying", (reader) => reader.end());
  const users = entriesOf(rules.users.byName).length;
  const roles = entriesOf(rules.roles.byName).length;
  if (flags.json === true) {
    const usersWithoutPassword = userNames(rules, false);
    printJson({ ...snapshotJson(path, verified), leases, latestRevision, users, roles, usersWithoutPassword });
    return 0;
  }
  const counts = `${counted(leases, "lease")}, ${counted(users, "user")} and ${counted(roles, "role")}`;
  print(`saved ${path}, with ${counts}\n${snapshotText(verified)}`);
  print("The history of earlier revisions is not copied.\n");
  for (const note of accessNotes(rules, flags)) print(wrapText(escapeControls(note), terminalOf().width));
  if (latestRevision > revision)
    print(`etcd is at revision ${latestRevision} by now. To lose no write, stop its clients and copy again.\n`);
  return 0;
};
