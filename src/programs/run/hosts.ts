// Turns the hosts of a system into one list of machines, each with a program.
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { builtFile } from "../../tools/package/built-files.ts";
import { UsageError } from "../../tools/simulator/index.ts";
import { unknownText } from "../check-system.ts";
import type { Database } from "../databases/prepare-database.ts";
import { startupOf } from "../node-options.ts";
import type { HostStandIns, StandIn, Startup } from "../process/machine-site.ts";
import { standInsOf } from "../stand-in-options.ts";
import type { ClusterHosts, ProgramHost, System } from "../system.ts";

/** A file that a disk has from the start. */
export interface ProvidedFile {
  readonly folder: string;
  readonly name: string;
  readonly text: string;
}

/** A host whose `run` is an absolute path. */
export interface Host extends Omit<ProgramHost, "standIns"> {
  readonly name: string;
  /** The name under which the system lists it, which for a replica is its cluster's. */
  readonly group: string;
  readonly files: readonly ProvidedFile[];
  /** The server that it runs in place of a program. Its `run` is then the system's file. */
  readonly database?: Database | undefined;
  readonly startup?: Startup;
  readonly standIns?: HostStandIns;
}

const testHostName = "test";

const configurationFolder = "/etc/quorate";
const dataFolder = "/var/lib/quorate";

const jsonFile = (name: string, fields: object): ProvidedFile => ({
  folder: configurationFolder,
  name: `${name}.json`,
  text: JSON.stringify({ format: 1, security: { kind: "open" }, ...fields }),
});

const replicaNames = (group: string, { cluster }: ClusterHosts): readonly string[] =>
  Array.from({ length: cluster }, (_, id) => `${group}-${id}`);

const clusterFile = (group: string, host: ClusterHosts): ProvidedFile =>
  jsonFile(group, {
    cluster: group,
    members: replicaNames(group, host).map((name, id) => ({ id, client: `${name}:7700` })),
  });

const replicasOf = (group: string, host: ClusterHosts): readonly Host[] => {
  const names = replicaNames(group, host);
  const members = names.map((name, id) => ({ id, peer: `${name}:7600`, client: `${name}:7700` }));
  return names.map((name, member) => ({
    name,
    group,
    run: fileURLToPath(builtFile("cli/main.js")),
    args: ["serve", "--config", `${configurationFolder}/${name}.json`],
    disk: dataFolder,
    files: [jsonFile(name, { cluster: group, member, directory: dataFolder, members })],
  }));
};

/** In node_modules/.bin, npm puts a link to a package's program. pnpm puts a shell script that starts it. */
const behindShim = (name: string, path: string): string => {
  const text = statSync(path).isFile() ? readFileSync(path, "utf8") : "";
  if (!/^#!.*\b(?:ba)?sh\b/.test(text)) return path;
  const [, target] = /^\s*exec node\s+"\$basedir\/([^"]+)" "\$@"/m.exec(text) ?? [];
  const program = target && resolve(dirname(path), target);
  if (program && existsSync(program)) return program;
  throw new UsageError(
    `the host ${name} runs ${path}, which is a shell script: give the JavaScript file that it starts`,
  );
};

const programOf = (name: string, host: ProgramHost, folder: string, common: ReadonlyMap<string, StandIn>): Host => {
  const path = resolve(folder, host.run);
  if (!existsSync(path)) throw new UsageError(`the host ${name} runs ${host.run}, but there is no file ${path}`);
  const startup = startupOf(name, host, folder);
  const bySpecifier = new Map([...common, ...standInsOf(host.standIns, folder, name)]);
  const standIns = { kind: "program", bySpecifier } as const;
  return { ...host, name, group: name, run: realpathSync(behindShim(name, path)), files: [], startup, standIns };
};

const testHostOf = (file: string, standIns: HostStandIns): Host => ({
  name: testHostName,
  group: testHostName,
  run: file,
  restart: "never",
  files: [],
  standIns,
});

/** The host that evaluates `file` for the first time, to find its systems. */
export const readerOf = (file: string): Host => testHostOf(file, { kind: "unread", bySpecifier: new Map() });

/** The files of a host that count towards the code hash. */
export const codeFilesOf = ({ run, startup, standIns }: Host): readonly string[] => [
  run,
  ...(startup?.realFiles ?? []),
  ...[...(standIns?.bySpecifier.values() ?? [])].map(({ path }) => path),
];

/** The hosts of the system in `file`. The first one runs the test. */
export const hostsOf = (
  file: string,
  { hosts, faults, standIns }: Pick<System, "hosts" | "faults" | "standIns">,
): readonly Host[] => {
  const common = standInsOf(standIns, dirname(file));
  const listed = Object.entries(hosts);
  const shared = listed.flatMap(([name, host]) => ("cluster" in host ? clusterFile(name, host) : []));
  const all = listed.flatMap(([name, host]) => {
    if ("cluster" in host) return replicasOf(name, host);
    if ("run" in host) return programOf(name, host, dirname(file), common);
    return { name, group: name, run: file, files: [] };
  });
  const twice = all.find(({ name }, at) => all.findIndex((other) => other.name === name) !== at);
  if (twice !== undefined) throw new UsageError(`two hosts are called ${twice.name}: rename one`);
  const known = [...new Set(all.flatMap(({ name, group }) => [group, name]))];
  const stranger = faults?.hosts?.find((name) => !known.includes(name));
  if (stranger !== undefined) throw new UsageError(unknownText("faults.hosts names the unknown host", stranger, known));
  const test = testHostOf(file, { kind: "test", bySpecifier: common });
  return [test, ...all].map((host) => ({ ...host, files: [...host.files, ...shared] }));
};
