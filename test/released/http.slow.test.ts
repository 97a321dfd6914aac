import { expect, it } from "vitest";
import { leaderIn } from "../../src/service/client/index.ts";
import { until } from "../support/until.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

it("a current follower serves HTTP under a leader of the previous release", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await Promise.all([cluster.start(0, "current"), cluster.start(1, "previous"), cluster.start(2, "previous")]);
  await using client = await cluster.client("current");
  const { connection } = client;
  await until(async () => leaderIn([...(await connection.status()).values()]));
  if (leaderIn([...(await connection.status()).values()])?.member === 0) await connection.transferLeadership(1);

  const { host, port } = connection.endpoints.get(0)!;
  const ask = (method: string, path: string) => fetch(`http://${host}:${port}/kv/http/${path}`, { method });
  for (const key of ["a%20", "b"]) expect((await ask("PUT", key)).status).toBe(200);
  const page = await (await ask("GET", "?prefix&limit=1")).json();
  const next = expect.not.stringContaining("%");
  expect(page).toMatchObject({ entries: [{ key: "http/a " }], next });
  expect(await client.list("http/")).toMatchObject([{ version: 1 }, { version: 1 }]);
});
