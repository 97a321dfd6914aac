// Which folders of src a process loads. Node reports its modules, and their source maps name the sources.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { makeLocalCluster } from "../../src/service/server/index.ts";
import { builtCommand, ServeProcess } from "../support/serve-process.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

const machines = ["model", "consensus", "replication", "store"];
const service = [...machines, "host", "wire", "client", "server"];
const tools = ["model", "check", "trace", "simulate"];
const lab = [...machines, ...tools, "lesson", "explore", "textbook", "verification", "lab"];

const allowed: Record<string, string[]> = {
  "./model": ["model"],
  "./check": [...tools, "textbook", "verification"],
  "./trace": ["model", "trace"],
  "./simulate": tools,
  "./explore": [...tools, "explore"],
  // `runMoves` draws its run as a search does.
  "./lesson": [...tools, "lesson", "search"],
  // PBFT's deprecated option `bug` needs its faulty replicas.
  "./protocols": [...machines, "textbook", "verification/pbft"],
  "./machines": machines,
  "./client": [...machines, "host", "wire", "client"],
  "./node": service,
  "./scenarios": lab,
  ".": lab,
  "./testing": [...service, ...lab, "search", "runners", "testing"],
  // It only describes a system. The search worker loads the code that runs one.
  "./programs": ["runners/programs"],
};

const temporaryFolder = () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-loaded-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
};

const urlOf = (code: string) => `data:text/javascript,${encodeURIComponent(code)}`;

/** Node's arguments that record each loaded module, and a function that returns their sources below src. */
const recorder = () => {
  const log = join(temporaryFolder(), "log");
  const hook = `import { appendFileSync } from "node:fs";
    export const load = (url, context, next) => (appendFileSync(${JSON.stringify(log)}, url + "\\n"), next(url, context));`;
  const sources = (): string[] =>
    readFileSync(log, "utf8")
      .split("\n")
      .filter((url) => url.startsWith("file:") && url.includes("/dist/") && !url.includes("node_modules"))
      .map((url) => `${fileURLToPath(url)}.map`)
      .filter(existsSync)
      .flatMap((map) => JSON.parse(readFileSync(map, "utf8")).sources.map((at: string) => resolve(dirname(map), at)))
      .map((path) => relative(join(root, "src"), path).replaceAll(sep, "/"))
      .filter((path) => !path.startsWith("../") && !path.startsWith("entries/"));
  const register = `import { register } from "node:module"; register(${JSON.stringify(urlOf(hook))});`;
  return { args: ["--import", urlOf(register)], sources };
};

const sourcesOfEntry = (entry: string): string[] => {
  const { args, sources } = recorder();
  const script = `import("quorate${entry.slice(1)}")`;
  expect(spawnSync(process.execPath, [...args, "-e", script], { cwd: root }).status).toBe(0);
  return sources();
};

const expectWithin = (sources: string[], folders: string[]) => {
  expect(sources.length).toBeGreaterThan(0);
  expect(sources.filter((path) => !folders.some((folder) => path.startsWith(`${folder}/`)))).toEqual([]);
};

it.each(Object.keys(exports).filter((entry) => entry !== "./package.json"))(
  "the entry %s loads only its folders",
  (entry) => expectWithin(sourcesOfEntry(entry), allowed[entry]!),
);

it("the client loads neither the store's engine nor the write-ahead log", () => {
  const engine = /^store\/(backend|history|snapshots)\/|^host\/wal\//;
  expect(sourcesOfEntry("./client").filter((path) => engine.test(path))).toEqual([]);
});

const guide = readFileSync(join(root, "docs/store/writing-a-service.md"), "utf8");

it.each([
  ["the store", undefined],
  ["the guide's bank", /```ts name=bank\.ts\n(.*?)```/s.exec(guide)![1]],
])("serve loads no course and no simulator for %s", async (_name, machine) => {
  const folder = temporaryFolder();
  const cluster = await makeLocalCluster({ directory: join(folder, "data"), cluster: "test", replicas: 1, open: true });
  const file = cluster.replicaFiles.get(0)!;
  if (machine !== undefined) {
    writeFileSync(join(folder, "bank.ts"), machine);
    const configuration = JSON.parse(readFileSync(file, "utf8"));
    writeFileSync(file, JSON.stringify({ ...configuration, machine: join(folder, "bank.ts") }));
  }
  const { args, sources } = recorder();
  await using replica = new ServeProcess(file, [...args, builtCommand]);
  await replica.serving();
  // The command shares its options and its terminal with searches.
  expectWithin(sources(), [...service, "cli", "runners", "search/text", "search/shards"]);
});
