import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { encodingOf, prefixOf } from "../../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../../src/service/server/frontends/etcd/schema/codec.ts";
import { EtcdClient } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");
const flagged = (bytes: Buffer): Buffer => Buffer.concat([prefixOf(bytes.length).fill(1, 0, 1), bytes]);
const putOf = (bytes: number): Buffer =>
  gzipSync(encodingOf(codecOf("PutRequest"), { key, value: Buffer.alloc(bytes) }));

it("accepts requests in gzip, and refuses other encodings, damage and bombs", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const put = (message: Buffer, encoding = "gzip") => {
    const call = client.open("Put", { "grpc-encoding": encoding });
    call.stream.end(flagged(message));
    return call.next().then(
      () => 0,
      ({ code }) => code,
    );
  };
  const watch = client.open("Watch", { "grpc-encoding": "gzip" });
  watch.stream.write(flagged(gzipSync(encodingOf(codecOf("WatchRequest"), { create_request: { key } }))));
  expect(await watch.next()).toMatchObject({ created: true });
  expect(await put(putOf(1_000_000))).toBe(0);
  expect((await watch.next())!.events[0]!.kv!.value).toHaveLength(1_000_000);
  const understated = putOf(3_000_000);
  understated.writeUInt32LE(100, understated.length - 4);
  const refused = [put(putOf(3_000_000)), put(understated), put(key), put(putOf(1), "identity"), put(putOf(1), "br")];
  expect(await Promise.all(refused)).toEqual([8, 13, 13, 13, 12]);
});
