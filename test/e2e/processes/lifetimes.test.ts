import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import { makeLocalCluster, readLocalCluster, replicasThatRun } from "../../../src/service/server/index.ts";
import { eventually } from "./replica-processes.ts";

// Tests that replicas exit with their parent process, and that they survive SIGHUP.

const command = fileURLToPath(new URL("../../../dist/cli/main.js", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "quorate-lifetimes-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const data = join(folder, "data");
writeFileSync(
  join(folder, "package.json"),
  JSON.stringify({ scripts: { start: `node ${command} up --replicas 1 --data data --json` } }),
);

/** Starts a program and waits until its output contains `printed`. */
const startUntil = async (file: string, args: readonly string[], printed: string): Promise<ChildProcess> => {
  const child = spawn(file, args, { cwd: folder, stdio: ["ignore", "pipe", "pipe"] });
  let text = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (part: string) => {
      text += part;
    });
  await eventually(`${file} prints ${printed}`, () => {
    if (child.exitCode !== null) throw new Error(`${file} ended with ${child.exitCode}: ${text}`);
    return text.includes(printed);
  });
  return child;
};

describe("the replicas of `quorate up`", () => {
  const args = ["up", "--replicas", "1", "--data", "data", "--json"];
  it.each([
    ["quorate up", "SIGKILL", process.execPath, [command, ...args]],
    ["npm start", "SIGTERM", "npm", ["start"]],
  ] as const)("the replicas of `quorate up` exit when `%s` is killed with %s", async (_, signal, file, words) => {
    const child = await startUntil(file, words, '"replicas"');
    expect(await replicasThatRun(readLocalCluster(data))).toEqual([0]);
    child.kill(signal);
    await eventually("no replica runs", async () => (await replicasThatRun(readLocalCluster(data))).length === 0);
  });
});

describe("SIGHUP while a replica starts", () => {
  it("SIGHUP during startup does not kill a replica, which reloads its certificates once it is up", async () => {
    const directory = join(folder, "hang-up");
    const machine = join(folder, "machine.mjs");
    const certificate = join(directory, "certificates", "member-0.crt");
    // `hash` first runs after the certificates are read, for the status that the start waits for.
    writeFileSync(
      machine,
      `import { existsSync, rmSync } from "node:fs";
      export const machine = {
        name: "machine", version: 1,
        init: () => ({}),
        hash: () => {
          if (!existsSync(${JSON.stringify(certificate)})) return 0;
          rmSync(${JSON.stringify(certificate)});
          process.kill(process.pid, "SIGHUP");
          return 0;
        },
        apply: () => null, query: () => null,
      };`,
    );
    const { replicaFiles } = await makeLocalCluster({ directory, cluster: "test", replicas: 1, machine });
    const file = replicaFiles.get(0)!;
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ member: 0 });
    const child = await startUntil(
      process.execPath,
      [command, "serve", "--config", file],
      "quorate: cannot read the certificate",
    );
    child.kill("SIGTERM");
    await eventually("it stops", () => child.exitCode !== null);
    expect(child.exitCode).toBe(0);
  });
});
