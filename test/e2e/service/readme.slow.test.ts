import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import { ServiceConnection } from "../../../src/service/client/index.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const command = join(root, "dist", "cli", "main.js");
const pages = ["README.md", "docs/store/writing-a-service.md"]
  .map((page) => readFileSync(join(root, page), "utf8"))
  .join("\n");
const folder = mkdtempSync(join(tmpdir(), "quorate-readme-"));
// Set up a user's project with the example files and the package.
writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
for (const [, name, text] of pages.matchAll(/```ts name=(bank(?:-scenario)?\.ts)\n(.*?)```/gs))
  writeFileSync(join(folder, name!), text!);
mkdirSync(join(folder, "node_modules"));
symlinkSync(root, join(folder, "node_modules", "quorate"), "junction");

/** Runs a function that an example exports, in the user's project, and returns its result. */
const called = (name: string): unknown => {
  const blocks = [...pages.matchAll(/```ts\n([\s\S]*?)```/g)].map(([, text]) => text!);
  writeFileSync(join(folder, "example.ts"), blocks.find((text) => text.includes(`export const ${name} =`))!);
  const program = `import { ${name} } from "./example.ts";\nconsole.log(JSON.stringify({ returned: await ${name}() }));\n`;
  writeFileSync(join(folder, "program.mts"), program);
  const tsx = pathToFileURL(join(root, "node_modules", "tsx", "dist", "loader.mjs")).href;
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--import", tsx, "program.mts"], {
    cwd: folder,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`${name} ended with ${status}: ${stdout}${stderr}`);
  return JSON.parse(stdout.trimEnd().split("\n").at(-1)!).returned;
};

interface Up {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
  /** Its output so far. */
  readonly said: () => string;
}

const ups: Up[] = [];
afterAll(async () => {
  for (const { child } of ups) child.kill("SIGINT");
  await Promise.all(ups.map(({ ended }) => ended));
  rmSync(folder, { recursive: true, force: true });
});

/** The fields of each replica's status, whether or not it is reachable. */
const statusFields =
  "applied commit damageFound endpoint hashedAt id pid repair role spaceLow start stateHash stateSize syncPendingMs term version".split(
    " ",
  );

const quorate = (...args: readonly string[]) =>
  spawnSync(process.execPath, [command, ...args], { cwd: folder, encoding: "utf8" });

interface Said {
  readonly alreadyRunning: boolean;
  readonly replicas: readonly { readonly pid: number; readonly endpoint: string; readonly start: string }[];
}

/** Starts `quorate up`, and waits until it reports a leader. */
const up = (...args: readonly string[]): Promise<Said> =>
  new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [command, "up", "--json", ...args], { cwd: folder });
    let text = "";
    let json = "";
    const ended = new Promise<number | null>((end) => child.once("close", end));
    ups.push({ child, ended, said: () => text });
    child.stdout.setEncoding("utf8").on("data", (part: string) => {
      text += part;
      json += part;
      if (json.endsWith("}\n")) resolve(JSON.parse(json));
    });
    child.stderr.setEncoding("utf8").on("data", (part: string) => {
      text += part;
    });
    void ended.then((code) => reject(new Error(`up ended with ${code}: ${text}`)));
  });

describe("the cluster examples of README.md and docs/store/writing-a-service.md", () => {
  let started: Said["replicas"] = [];

  it("the examples start a cluster, and put and get a key, also after a replica is killed", async () => {
    // If two start at once, one creates the cluster and the other finds it running.
    const [one, other] = await Promise.all([up(), up()]);
    expect([one.alreadyRunning, other.alreadyRunning].sort()).toEqual([false, true]);
    expect(other.replicas).toEqual(one.replicas);
    const { replicas } = one;
    started = replicas;
    expect(replicas).toHaveLength(3);
    expect(quorate("kv", "put", "greeting", "hello")).toMatchObject({ status: 0, stdout: "revision 2\n" });
    process.kill(replicas[0]!.pid, "SIGKILL");
    expect(quorate("kv", "get", "greeting")).toMatchObject({ status: 0, stdout: "hello\n", stderr: "" });
    expect(quorate("kv", "get", "greet", "--prefix")).toMatchObject({ status: 0, stdout: "greeting\thello\n" });
    called("greet");
    expect(quorate("kv", "get", "greeting")).toMatchObject({ status: 0, stdout: "good morning\n" });
    const status = JSON.parse(quorate("status", "--json").stdout);
    expect(Object.keys(status)).toEqual(["cluster", "leader", "replicas", "weaknesses"]);
    for (const { unreachable, ...replica } of status.replicas) {
      expect(Object.keys(replica).sort()).toEqual(statusFields);
      expect(unreachable).toEqual(replica.id === 0 ? expect.stringContaining("ECONNREFUSED") : undefined);
    }
    expect(status.replicas[0]).toMatchObject({ endpoint: replicas[0]!.endpoint, pid: null, role: null });
    expect(status.replicas[0].start).toBe("npx quorate serve --config quorate-data/replica-0.json");
    expect(status.replicas[1]).toMatchObject({ pid: replicas[1]!.pid, start: replicas[1]!.start });
  });

  it("the examples keep `quorate up` running until SIGINT, even after every replica is killed", async () => {
    // The second `up` exits by itself, but possibly not yet.
    const first = ups.find(({ said }) => said().includes('"alreadyRunning": false'))!;
    // Replica 0 is already dead. Use the pids from startup, because a busy replica may be missing from the status.
    for (const { pid } of started.slice(1)) process.kill(pid, "SIGKILL");
    while (first.said().split("was killed by SIGKILL").length <= 3 && first.child.exitCode === null) await sleep(20);
    await sleep(50);
    expect(first.child.exitCode).toBeNull();
    first.child.kill("SIGINT");
    expect(await first.ended).toBe(0);
  });

  it("the examples run the same custom state machine in the simulator and as processes", async () => {
    const run = quorate("run", "bank-scenario.ts", "--runs", "20");
    expect([run.status, run.stdout]).toEqual([0, expect.stringMatching(/✔ Linearizability \(LIN\): no violation/)]);
    await up("--machine", "bank.ts", "--data", "bank-data");
    await using bank = await ServiceConnection.open<object, string, string, number>({
      cluster: join(folder, "bank-data", "cluster.json"),
    });
    expect(called("pay")).toBe(30);
    expect(await bank.execute({ from: "bob", to: "alice", amount: 31 })).toBe("not enough");
    expect([await bank.query("alice"), await bank.query("bob")]).toEqual([70, 30]);
  });
});
