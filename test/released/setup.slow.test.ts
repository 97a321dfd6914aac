import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { KeyValueClient } from "../../src/service/client/index.ts";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { ServeProcess } from "../support/serve-process.ts";
import { unpack } from "./release.ts";

/** The ports that `quorate setup` writes. Other tests may use them at the same time. */
const defaultPorts = [7600, 7700, 7800, 2379];

const replacePorts = (folder: string, ports: readonly number[]): void => {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const file of names.filter((name) => /(cluster|replica)\.json$/.test(name) && !name.includes("data"))) {
    const text = readFileSync(join(folder, file), "utf8");
    const moved = text.replace(/(?<=:)\d+(?=")/g, (port) => String(ports[defaultPorts.indexOf(Number(port))] ?? port));
    writeFileSync(join(folder, file), moved);
  }
};

it("a folder of `setup` of 0.5.0 starts, replaces a replica, and takes a new client", async () => {
  const scratch = scratchFolder();
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const orders = join(unpack("0.5.0", "setup", scratch), "orders");
  const ports = await freePorts(defaultPorts.length);
  const start = async (host: string): Promise<ServeProcess> => {
    const replica = new ServeProcess(join(orders, "hosts", host, "replica.json"));
    onTestFinished(async () => void (await replica.stop("SIGKILL")));
    await replica.serving();
    return replica;
  };
  const succeeds = async (...args: readonly string[]): Promise<void> => {
    const { status, stderr } = await quorateHere(args);
    expect(status, stderr).toBe(0);
  };
  const clientOf = (name: string) =>
    KeyValueClient.open({ cluster: join(orders, "clients", name, "cluster.json"), timeoutMs: 120_000 });

  replacePorts(orders, ports);
  const replicas = await Promise.all(["127.0.0.2", "127.0.0.3", "127.0.0.4"].map(start));
  await using backup = await clientOf("backup");
  await backup.put("greeting", "hello");

  await replicas[2]!.stop("SIGKILL");
  await succeeds("setup", "add", orders, "127.0.0.5");
  replacePorts(join(orders, "hosts", "127.0.0.5"), ports);
  await start("127.0.0.5");
  const addresses = ["--peer", `127.0.0.5:${ports[0]}`, "--client", `127.0.0.5:${ports[1]}`];
  await succeeds("member", "replace", "2", "3", ...addresses, "--cluster", join(orders, "cluster.json"));
  await succeeds("certs", join(orders, "certificates"), "--cluster", "orders", "--clients", "web");
  await succeeds("setup", "update", orders);

  await using web = await clientOf("web");
  expect([...web.connection.endpoints.keys()]).toEqual([0, 1, 3]);
  expect(await web.get("greeting")).toMatchObject({ version: 1 });
});
