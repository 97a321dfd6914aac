import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { CuttingProxy } from "../../chaos/harness/cutting-proxy.ts";
import { LocalReplicas } from "./local-replicas.ts";

const proxied = async (clusterFile: string) => {
  const file = readClusterFile(clusterFile);
  const proxies = new Map<number, CuttingProxy>();
  for (const { id, client } of file.members) proxies.set(id, await CuttingProxy.open(client.port));
  const members = file.members.map(({ id }) => ({ id, client: { host: "127.0.0.1", port: proxies.get(id)!.port } }));
  return { proxies, cluster: { ...file, members } };
};

describe("a client that is cut off from the leader", () => {
  it("a client cut off from the leader is served through a follower, and also after the network heals", async () => {
    await using replicas = await LocalReplicas.start();
    const { proxies, cluster } = await proxied(replicas.cluster.clusterFile);
    const marks = new Set<string>();
    await using client = await KeyValueClient.open({
      cluster,
      timeoutMs: 60_000,
      onMark: (_module, name) => marks.add(name),
    });
    await client.put("color", "blue");
    const [leader] = [...replicas.servers].find(([, server]) => server.status().role === "leader")!;
    proxies.get(leader)!.cut("silent");
    await client.put("color", "red");
    expect(marks).toContain("a follower is asked to forward");
    expect((await client.get("color"))?.version).toBe(2);
    proxies.get(leader)!.heal();
    await client.put("color", "green");
    expect((await client.get("color"))?.version).toBe(3);
    for (const proxy of proxies.values()) proxy.close();
  });
});
