import { expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { checkedCalls } from "../../../src/service/client/connection/checked-calls.ts";
import type { KeyValueClient } from "../../../src/service/client/index.ts";
import { streamRange } from "../../../src/service/client/kv/range-stream.ts";
import { QueryError } from "../../../src/service/client/service-errors.ts";

const all = { key: "\0", end: "\0" };
/** Writes four values, each large enough to fill one part of a response. */
const fill = (kv: KeyValueClient) => Promise.all([..."abcd"].map((key) => kv.put(key, new Uint8Array(300_000))));

const keysOf = async (...range: Parameters<typeof streamRange>): Promise<string> => {
  let keys = "";
  for await (const { entries } of streamRange(...range)) keys += Buffer.concat(entries.map(({ key }) => key));
  return keys;
};

/** Makes every stream of the client run `meanwhile` and then time out after two parts. */
const breakStreams = ({ connection }: KeyValueClient, meanwhile: () => Promise<unknown>): void => {
  const calls = checkedCalls.get(connection)!;
  checkedCalls.set(connection, {
    ...calls,
    async *stream(query, consistency) {
      let parts = 0;
      for await (const part of calls.stream(query, consistency)) {
        if (++parts > 2) throw await meanwhile().then(() => new QueryError("timeout"));
        yield part;
      }
    },
  });
};

it("a range is read while any one replica is frozen, by old and new clients", async () => {
  await using cluster = await testCluster();
  await fill(cluster.client);
  for (const id of cluster.ids) {
    cluster.pause(id);
    for (const kv of [cluster.client, await cluster.connect()])
      expect(await keysOf(kv, all, "linearizable")).toBe("abcd");
    await cluster.heal();
  }
});

it.each([
  [0, "abcd"],
  [3, "abc"],
])("an interrupted range read with limit %i resumes at its revision", async (limit, keys) => {
  await using cluster = await testCluster({ replicas: 1 });
  const kv = cluster.client;
  await fill(kv);
  breakStreams(kv, () => Promise.all([kv.delete("c"), kv.put("bb", "later")]));
  expect(await keysOf(kv, { ...all, limit }, "linearizable")).toBe(keys);
});

it("an interrupted range read fails if its revision was compacted", async () => {
  await using cluster = await testCluster({ replicas: 1 });
  const kv = cluster.client;
  await fill(kv);
  breakStreams(kv, async () => kv.compact(await kv.put("c", "later")));
  await expect(keysOf(kv, all, "linearizable")).rejects.toMatchObject({ code: "RANGE_BROKEN" });
});
