// What a process loads, in all its threads. The source maps of the loaded files name the sources.
import { execFile } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { makeLocalCluster } from "../../src/service/server/index.ts";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { ServeProcess } from "../support/serve-process.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

// A project that has the package installed. In the clone, the command would also load the check of the build.
const project = realpathSync(mkdtempSync(join(tmpdir(), "quorate-loaded-")));
const installed = join(project, "node_modules", "quorate");
const command = join(installed, "bin", "quorate.mjs");

beforeAll(() => {
  mkdirSync(installed, { recursive: true });
  const filter = (path: string) => !/\.d\.ts|commonjs/.test(relative(root, path));
  for (const part of ["bin", "dist", "package.json"])
    cpSync(join(root, part), join(installed, part), { recursive: true, filter });
  symlinkSync(join(root, "node_modules"), join(installed, "node_modules"), "junction");
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

interface Loaded {
  /** Every file once for each thread, also those of other packages. */
  readonly files: readonly string[];
  /** Their sources, as paths below src. */
  readonly sources: readonly string[];
}

const sourcesOf = (file: string): readonly string[] =>
  file.startsWith(join(installed, "dist")) && existsSync(`${file}.map`)
    ? (JSON.parse(readFileSync(`${file}.map`, "utf8")).sources as string[])
        .map((source) => relative(join(installed, "src"), resolve(dirname(file), source)).replaceAll(sep, "/"))
        .filter((source) => !source.startsWith("../"))
    : [];

let recordings = 0;

/** Calls `start` while new processes record what they load. */
const recorded = async (start: () => Promise<unknown>): Promise<Loaded> => {
  const log = join(project, `loaded-${recordings++}`);
  vi.stubEnv("NODE_OPTIONS", `--require ${JSON.stringify(join(root, "test/support/record-loaded.cjs"))}`);
  vi.stubEnv("LOADED_FILES", log);
  await start().finally(() => vi.unstubAllEnvs());
  const lines = new Set(readFileSync(log, "utf8").trim().split("\n"));
  const files = [...lines].map((line) => line.slice(line.indexOf(" ") + 1));
  return { files, sources: files.flatMap(sourcesOf) };
};

const node = (...args: string[]) => recorded(() => promisify(execFile)(process.execPath, args, { cwd: project }));
const quorate = (...args: string[]) => node(command, ...args);

const saved = (name: string, text: string): string => {
  writeFileSync(join(project, name), text);
  return join(project, name);
};

const within = (sources: readonly string[], ...folders: string[]) =>
  sources.filter((path) => folders.some((folder) => path.startsWith(folder)));

const expectWithin = ({ sources }: Loaded, folders: readonly string[]) => {
  expect(sources.length).toBeGreaterThan(0);
  expect(sources.filter((path) => within([path], ...folders).length === 0)).toEqual([]);
};

const expectFilesAtMost = ({ files }: Loaded, count: number) =>
  expect(files.length, files.join("\n")).toBeLessThanOrEqual(count);

const machines = ["model", "service/consensus", "service/replication", "service/store"];
const client = [...machines, "service/host", "service/wire", "service/client"];
const tools = ["model", "tools/checkers", "tools/trace", "tools/simulator"];
const protocols = ["course/textbook", "course/service-scenarios"];
const lab = [...machines, ...tools, "tools/lesson-engine", "tools/explorer", ...protocols, "course/lab"];
/** Every command prints and fails in the same way. */
const commandLine = [
  "cli",
  "tools/errors",
  "tools/child-processes",
  "tools/reports/text/terminal-text",
  "tools/reports/shards",
];

describe("an entry", () => {
  const allowed: Record<string, string[]> = {
    "./model": ["model"],
    "./check": [...tools, ...protocols],
    "./trace": ["model", "tools/trace"],
    "./simulate": tools,
    "./explore": [...tools, "tools/explorer"],
    // `runMoves` draws its run as a search does.
    "./lesson": [...tools, "tools/lesson-engine", "tools/reports"],
    "./protocols": [...machines, "course/textbook"],
    "./lab-raft": lab,
    "./machines": machines,
    "./client": client,
    "./node": ["model", "service"],
    "./scenarios": lab,
    ".": lab,
    "./testing": [
      "model",
      "service",
      "tools",
      "programs/system.ts",
      ...["upgrade", "log-steps.ts"].map((name) => `course/service-scenarios/replication/${name}`),
    ],
    // It only describes a system. The search worker loads the code that runs one.
    "./programs": ["programs/system.ts"],
  };

  it.each(Object.keys(exports).filter((entry) => entry !== "./package.json"))(
    "%s loads only its folders",
    async (entry) =>
      expectWithin(await node("-e", `import("quorate${entry.slice(1)}")`), [...allowed[entry]!, "entries"]),
  );

  // Compiling takes most of an import's time. With 1.8 MB in 86 files, it costs five times an empty Node process.
  it("quorate loads at most 2 MB in 95 files, and none of the lab's topics", async () => {
    const loaded = await node("-e", 'import("quorate")');
    expectFilesAtMost(loaded, 95);
    expect(loaded.files.reduce((bytes, file) => bytes + statSync(file).size, 0)).toBeLessThanOrEqual(2_000_000);
    expect(within(loaded.sources, "course/lab/topics")).toEqual([]);
  });

  it("quorate/node does not load etcd's front end, with its protobuf", async () =>
    expect(within((await node("-e", 'import("quorate/node")')).sources, "service/server/frontends/etcd")).toEqual([]));

  it("quorate/client loads at most 15 files, and neither the store's engine nor the write-ahead log", async () => {
    const loaded = await node("-e", 'import("quorate/client")');
    expectFilesAtMost(loaded, 15);
    const engine = /^service\/(store\/(backend|history|snapshots)|host\/wal)\//;
    expect(loaded.sources.filter((path) => engine.test(path))).toEqual([]);
  });
});

describe("the store's commands", () => {
  const replica = async (name: string, fields: object = {}) => {
    const directory = join(project, name);
    const { replicaFiles, clusterFile } = await makeLocalCluster({
      directory,
      cluster: "test",
      replicas: 1,
      open: true,
    });
    const file = replicaFiles.get(0)!;
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...fields }));
    return { file, clusterFile };
  };

  const served = async (name: string, fields?: object): Promise<Loaded> => {
    const { file } = await replica(name, fields);
    return recorded(async () => {
      await using process = new ServeProcess(file, [command]);
      await process.serving();
    });
  };

  const serve = ["model", "service", ...commandLine, "tools/package", "tools/user-files"];

  it("kv get and status load at most 15 files each", async () => {
    const { file, clusterFile } = await replica("kv");
    await using server = new ServeProcess(file, [command]);
    await server.serving();
    await quorate("kv", "put", "a", "1", "--cluster", clusterFile);
    for (const words of [["kv", "get", "a"], ["status"]]) {
      const loaded = await quorate(...words, "--cluster", clusterFile);
      expect(loaded.files).toContain(command);
      expectFilesAtMost(loaded, 15);
      expectWithin(loaded, ["model", "service", ...commandLine]);
    }
  });

  it("serve loads at most 26 files, even with etcd's API, and no course and no simulator", async () => {
    const [address, admin] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const loaded = await served("etcd", { etcd: { address }, admin });
    expect(within(loaded.sources, "service/server/frontends/etcd")).not.toEqual([]);
    expectFilesAtMost(loaded, 26);
    expectWithin(loaded, serve);
  });

  it("serve loads no course and no simulator for the guide's bank, and no etcd front end", async () => {
    const guide = readFileSync(join(root, "docs/store/writing-a-service.md"), "utf8");
    const loaded = await served("bank", {
      machine: saved("bank.ts", /```ts name=bank\.ts\n(.*?)```/s.exec(guide)![1]!),
    });
    expectWithin(loaded, [...serve, "entries"]);
    expect(within(loaded.sources, "service/server/frontends/etcd")).toEqual([]);
  });
});

describe("a search", () => {
  const textbookIn = ({ sources }: Loaded) => within(sources, "course/textbook");

  const system = `import { system } from "quorate/programs";
    export default system({ hosts: { idle: { run: "./idle.mjs" } }, faults: {}, test: (sim) => sim.call("wait", 0, async () => 0) });`;

  it("of a system of programs loads no textbook, in the command and through assertHolds", async () => {
    saved("idle.mjs", "setInterval(() => {}, 1000);");
    saved("idle.system.mjs", system);
    const test = `import { assertHolds } from "quorate/testing";
      await assertHolds(new URL("./idle.system.mjs", import.meta.url), { runs: 1 });`;
    for (const loaded of [
      await quorate("run", "idle.system.mjs", "--runs", "1"),
      await node(saved("test.mjs", test)),
    ]) {
      expect(loaded.sources).toContain("programs/load-system.ts");
      expect(textbookIn(loaded)).toEqual([]);
    }
  });

  it("of a history loads no course", async () => {
    const events = ["write", "read"].flatMap((f) =>
      ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f, value: 1 })),
    );
    const { sources } = await quorate("check", saved("history.jsonl", events.join("\n")), "--model", "register");
    expect(within(sources, "tools/checkers/linearizability")).not.toEqual([]);
    expect(within(sources, "course")).toEqual([]);
  });

  it("of a reference model loads no textbook", async () =>
    expect(textbookIn(await quorate("explore", "reference/abd"))).toEqual([]));

  it("of a scenario of the lab loads its topic and what that needs, once", async () => {
    const loaded = await quorate("run", "registers/abd", "--runs", "20", "--workers", "1");
    const textbook = textbookIn(loaded);
    expect(within(loaded.sources, "course/lab/topics")).toEqual(["course/lab/topics/registers.ts"]);
    const folders = new Set(textbook.flatMap((path) => /^course\/textbook\/(\w+)\//.exec(path)?.[1] ?? []));
    expect([...folders].sort()).toEqual(["broadcast", "detectors", "links", "registers"]);
    expect(textbook.length).toBe(new Set(textbook).size);
  });

  const scenarioFile = `import "quorate";
    import { findScenario } from "quorate/scenarios";
    export const scenario = { ...findScenario("links/perfect"), id: "mine" };`;

  it("of a file that imports quorate loads the textbook once", async () => {
    const file = saved("mine.mjs", scenarioFile);
    const textbook = textbookIn(await quorate("run", file, "--runs", "20", "--workers", "1"));
    expect(textbook).toContain("course/textbook/links/perfect-link.ts");
    expect(textbook.length).toBe(new Set(textbook).size);
  });
});
