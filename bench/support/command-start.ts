// The CPU time of whole commands, from the packed package. In a clone, a command also checks the build.
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { makeLocalCluster } from "#internals";
import { start, terminate } from "../service/processes.ts";
import { figure, type Measurement } from "./measurement.ts";
import { median } from "./processor-time.ts";
import { builtRelease } from "./release.ts";

const rounds = 15;
const baseline = { name: "0.4.0", commit: "2356397" };

/** Node reads these certificates at each start, which can take longer than the command. */
const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;

/** The CPU time of a Node process with all its threads. Node can't tell that of a child, so the shell measures it. */
export const cpuMsOf = (args: readonly string[], variables: NodeJS.ProcessEnv = {}): number => {
  const script = 'TIMEFORMAT="%3U %3S"; time "$@" >/dev/null';
  const options = { env: { ...env, ...variables, LC_NUMERIC: "C" }, encoding: "utf8" } as const;
  const { status, stderr } = spawnSync("bash", ["-c", script, "bash", process.execPath, ...args], options);
  // Exit code 2 is an unknown verdict, which ten runs may well give.
  if (status !== 0 && status !== 2) throw new Error(`node ${args.join(" ")} failed: ${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2);
  return 1_000 * (Number(user) + Number(system));
};

/** The two programs take turns, so that other load on the machine affects both alike. */
const ratioRow = (what: string, args: readonly string[], other: string, otherArgs: readonly string[]): Measurement => {
  const samples = Array.from({ length: rounds }, () => [cpuMsOf(args), cpuMsOf(otherArgs)] as const);
  const [ms, otherMs] = [median(samples.map(([own]) => own)), median(samples.map(([, others]) => others))];
  const beside = `${figure(ms)} ms, and ${figure(otherMs)} ms for ${other}, on Node ${process.versions.node}`;
  return { what: `${what}, CPU time relative to ${other}`, measured: ms / otherMs, unit: "×", beside };
};

/** Gives a package the clone's dependencies, so that no registry is needed. Returns its command. */
const commandIn = (folder: string): string => {
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  return join(folder, "bin", "quorate.mjs");
};

const installCurrent = (folder: string): string => {
  const packed = execFileSync("npm", ["pack", "--silent", "--pack-destination", folder], { encoding: "utf8" });
  execFileSync("tar", ["-xzf", packed.trim()], { cwd: folder });
  return commandIn(join(folder, "package"));
};

/** Returns undefined if the clone lacks the baseline's commit. */
const installBaseline = (folder: string): string | undefined => {
  const sources = builtRelease(baseline.commit);
  if (sources === undefined) return undefined;
  for (const part of ["bin", "dist", "package.json"])
    cpSync(join(sources, part), join(folder, part), { recursive: true });
  return commandIn(folder);
};

/** Reads from three replicas. Those of `quorate up` use TLS, whose setup costs more than an empty Node program. */
const getRow = async (command: string, directory: string, open: boolean): Promise<Measurement> => {
  const { replicaFiles } = await makeLocalCluster({ directory, cluster: "bench", replicas: 3, open });
  const replicas = [...replicaFiles.values()].map((file) =>
    start(process.execPath, [command, "serve", "--config", file]),
  );
  try {
    execFileSync(process.execPath, [command, "kv", "put", "a", "1", "--data", directory, "--timeout", "60"]);
    return ratioRow(
      open ? "kv get" : "kv get over TLS",
      [command, "kv", "get", "a", "--data", directory],
      "an empty Node program",
      ["-e", ""],
    );
  } finally {
    await Promise.all(replicas.map(terminate));
  }
};

const importRow = (folder: string): Measurement =>
  ratioRow('import "quorate"', [join(folder, "package/dist/entries/quorate.js")], "an empty Node program", ["-e", ""]);

const runRow = (command: string, old: string | undefined): Measurement => {
  const words = ["run", "registers/abd", "--runs", "10"];
  return old === undefined
    ? { what: words.join(" "), measured: null, unit: "×", beside: `the clone lacks commit ${baseline.commit}` }
    : ratioRow(words.join(" "), [command, ...words], baseline.name, [old, ...words]);
};

export const commandRows = async (): Promise<readonly Measurement[]> => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    const command = installCurrent(folder);
    return [
      importRow(folder),
      await getRow(command, join(folder, "open"), true),
      await getRow(command, join(folder, "tls"), false),
      runRow(command, installBaseline(join(folder, "baseline"))),
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};
