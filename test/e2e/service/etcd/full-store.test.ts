import { expect, it } from "vitest";
import { replicatedService } from "../../../../src/service/replication/index.ts";
import type { AnyService } from "../../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../../src/service/store/index.ts";
import { EtcdClient } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";
import { compactorWrite, fillQuota } from "./full-store.ts";

it("Kubernetes' compactor gets a store out of a full quota", async () => {
  const service = replicatedService(keyValueMachine({ storeBytesMax: 1_048_576, retention: "off" })) as AnyService;
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain", service });
  using client = EtcdClient.of(local.cluster);
  const revision = await fillQuota(client);
  await expect.poll(() => client.call("Txn", compactorWrite(0, 0))).toMatchObject({ succeeded: true });
  await local.stopOne(0);
  await local.startOne(0);
  using again = EtcdClient.of(local.cluster);
  expect(await again.call("Txn", compactorWrite(1, revision))).toMatchObject({ succeeded: true });
  const put = () => again.call("Put", { key: Buffer.from("a") });
  await expect(put()).rejects.toThrow("database space exceeded");
  await again.call("Compact", { revision });
  await put();
});
