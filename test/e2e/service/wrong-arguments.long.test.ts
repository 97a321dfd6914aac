import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { callWrongly } from "./wrong-arguments.ts";

it("10,000 calls with wrong arguments never close the client or misreport their outcome", async () => {
  await using replicas = await LocalReplicas.start();
  await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
  expect(await callWrongly(client, 10_000)).toEqual([]);
  expect(replicas.failures).toEqual([]);
});
