import { join } from "node:path";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { configureReplica } from "../../../src/service/server/local-cluster/local-cluster.ts";
import { eventText } from "../../../src/service/server/replica/event-text.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

it("a restore warns of a small quota, and replicas name a forgotten --id", async () => {
  await using source = await LocalReplicas.start({ replicas: 1 });
  await using client = await KeyValueClient.open({ cluster: source.cluster.clusterFile });
  await client.put("a", "x".repeat(200_000));
  const file = join(source.cluster.directory, "saved");
  await quorateHere(["snapshot", "save", file, "--data", source.cluster.directory]);

  const lines: (string | null)[] = [];
  await using target = await LocalReplicas.start({ only: [], onEvent: (event) => lines.push(eventText(event)) });
  const { replicaFiles } = target.cluster;
  const restore = (member: number, ...flags: string[]) =>
    quorateHere(["snapshot", "restore", file, "--config", replicaFiles.get(member)!, ...flags]);
  const stdout = expect.stringContaining("with --id one, unless you already have.");
  expect(await restore(0, "--id", "one")).toMatchObject({ stdout, stderr: "" });
  await configureReplica(replicaFiles.get(1)!, { quotaBytes: 100_000 });
  expect(await restore(1)).toMatchObject({ status: 0, stderr: expect.stringContaining("raise the quota") });
  for (const member of [0, 1]) await target.startOne(member);
  await expect.poll(() => lines.join()).toContain("were restored with different ids");
});
