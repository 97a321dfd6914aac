import { once } from "node:events";
import { rmSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { expect, it } from "vitest";
import { scratchFolder } from "../e2e/cli/command.ts";
import { EtcdCluster } from "./cluster.ts";
import { kubernetesStorageTests } from "./programs.ts";
import { run } from "./run.ts";

/**
 * TestCompact gives its first transaction 100 ms, in which a new replica on a busy machine can't also load and compile
 * the code for it. The comparison fails, so the store stays empty.
 */
const warmUp = async (endpoint: string): Promise<void> => {
  const key = btoa("key");
  const body = JSON.stringify({
    compare: [{ key, target: "VERSION", version: 1 }],
    success: [{ requestPut: { key } }],
  });
  const reply = await fetch(`${endpoint}/v3/kv/txn`, { method: "POST", body });
  expect(await reply.json()).toEqual({ header: expect.objectContaining({ revision: "1" }) });
};

/** Gives one test an empty store for as long as it stays connected. See kubernetes-storage/stand-in. */
const lendStore = async (test: Socket): Promise<void> => {
  const closed = new Promise((resolve) => test.on("error", () => undefined).once("close", resolve));
  const [line] = await once(test.setEncoding("utf8"), "data");
  await using cluster = await EtcdCluster.start("plain", { replicas: 1, etcd: { progressMs: Number(line) } });
  await warmUp(cluster.endpoints[0]!);
  test.write(`${cluster.endpoints.join(" ")}\n`);
  await closed;
};

it("passes the 73 tests of k8s.io/apiserver/pkg/storage/etcd3", async () => {
  const program = await kubernetesStorageTests();
  const folder = scratchFolder();
  const socket = join(folder, "judge.socket");
  const stores: Promise<void>[] = [];
  const server = createServer((test) => stores.push(lendStore(test).finally(() => test.destroy()))).listen(socket);
  const { code, output } = await run(program, ["-test.v", "-test.timeout=50m"], { env: { JUDGE_SOCKET: socket } });
  server.close();
  await Promise.all(stores);
  rmSync(folder, { recursive: true });
  const failures = output.match(/^\s*--- (FAIL|SKIP).*/gm) ?? [];
  expect({ code, failures }, output).toEqual({ code: 0, failures: [] });
  expect(output.match(/^--- PASS/gm)).toHaveLength(73);
});
