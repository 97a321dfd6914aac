import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { connect } from "../../../src/service/client/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import {
  type AnyService,
  makeLocalCluster,
  ReplicaServer,
  readReplicaConfiguration,
} from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";

it("a running PBFT client continues after the log is wiped, and after a later restart", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-restore-"));
  const { clusterFile, replicaFiles } = await makeLocalCluster({
    directory,
    cluster: "restore",
    replicas: 4,
    consensus: "pbft",
  });
  const configurations = [...replicaFiles.values()].map((file) => readReplicaConfiguration(file));
  const service = replicatedService(keyValueMachine()) as AnyService;
  const onFailure = (error: Error) => expect.unreachable(error.message);
  const start = () =>
    Promise.all(configurations.map((configuration) => ReplicaServer.start({ configuration, service, onFailure })));
  let servers = await start();
  const stop = () => Promise.all(servers.map((server) => server.close()));
  onTestFinished(() => stop().then(() => rmSync(directory, { recursive: true })));
  await using client = await connect({ cluster: clusterFile, timeoutMs: 60_000 });
  for (let count = 0; count < 30; count++) await client.put("old", "value");
  await stop();
  for (const configuration of configurations) rmSync(configuration.directory, { recursive: true });
  servers = await start();
  await Promise.all([
    expect(client.put("first", "value")).rejects.toMatchObject({ happened: "maybe", why: "session expired" }),
    expect(client.get("old")).resolves.toBeNull(),
  ]);
  expect(await client.put("new", "value")).toBe(2);
  await stop();
  servers = await start();
  expect(await client.put("new", "value")).toBe(3);
});
