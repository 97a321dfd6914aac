import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { ServiceConnection } from "../../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { addressText } from "../../../src/service/wire/index.ts";
import { changeFile } from "../../released/release.ts";
import { until } from "../../support/until.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

it("a replica that listens on all interfaces advertises no wildcard, and is listed with its real host", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1, only: [], etcd: "plain" });
  const { clusterFile: cluster, replicaFiles } = replicas.cluster;
  const file = replicaFiles.get(0)!;
  const [{ peer, client }] = JSON.parse(readFileSync(file, "utf8")).members;
  const everywhere = (address: string) => address.replace("127.0.0.1", "0.0.0.0");
  changeFile(file, { members: [{ id: 0, peer: everywhere(peer), client: everywhere(client) }] });
  const server = await replicas.startOne(0);
  await until(() => server.status().role === "leader");

  await using connection = await ServiceConnection.open({ cluster });
  expect((await connection.status()).get(0)!.endpoints).toEqual([]);
  expect((await quorateHere(["member", "list", "--cluster", cluster])).stdout).toBe(`0\tvoter\t${peer}\t${client}\n`);
  const url = `http://${addressText(readReplicaConfiguration(file).etcd!.address)}/v3/cluster/member/list`;
  const { members } = await (await fetch(url, { method: "POST", body: "{}" })).json();
  expect(members).toMatchObject([{ peerURLs: [`http://${peer}`] }]);
});
