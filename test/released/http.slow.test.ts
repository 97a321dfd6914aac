import { expect, it } from "vitest";
import { leaderIn } from "../../src/service/client/index.ts";
import { until } from "../support/until.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releases, releasesFrom } from "./release.ts";

it.each(releases)(
  "a current follower serves HTTP under a leader of %s, with page cursors that the leader reads",
  async (release) => {
    await using cluster = await MixedCluster.of(release, "key-value");
    await Promise.all([cluster.start(0, "current"), cluster.start(1, "released"), cluster.start(2, "released")]);
    await using client = await cluster.client("current");
    const { connection } = client;
    await until(async () => leaderIn([...(await connection.status()).values()]));
    if (leaderIn([...(await connection.status()).values()])?.member === 0) await connection.transferLeadership(1);

    const { host, port } = connection.endpoints.get(0)!;
    const ask = (method: string, path: string) => fetch(`http://${host}:${port}/kv/http/${path}`, { method });
    for (const key of ["a%20", "b"]) expect((await ask("PUT", key)).status).toBe(200);
    const page = await (await ask("GET", "?prefix&limit=1")).json();
    const next = releasesFrom("0.3.0").includes(release) ? expect.not.stringContaining("%") : "http/a%20";
    expect(page).toMatchObject({ entries: [{ key: "http/a " }], next });
    expect(await client.list("http/")).toMatchObject([{ version: 1 }, { version: 1 }]);
  },
);
