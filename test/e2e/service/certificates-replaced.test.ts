import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { issueCertificates } from "../../../src/service/host/index.ts";
import { LocalReplicas } from "./local-replicas.ts";

it("a half-written key during a reload leaves the previous certificate in use for clients", async () => {
  const events: string[] = [];
  let onReloaded = (): void => undefined;
  await using local = await LocalReplicas.start({
    replicas: 1,
    open: false,
    onEvent: (event) => {
      events.push(event.kind);
      if (event.kind === "certificates reloaded") onReloaded();
    },
  });
  const directory = join(local.cluster.directory, "certificates");
  const { members } = await issueCertificates({ cluster: "test", directory, members: [0] });
  const { keyFile } = members.get(0)!;
  const key = readFileSync(keyFile);
  // Corrupt the key after the peer listener has reloaded it, but before the client listener does.
  onReloaded = () => writeFileSync(keyFile, "half a key");
  const server = local.servers.get(0)!;
  await server.reloadCertificates().catch(() => undefined);
  await expect.poll(() => events).toContain("certificates refused");
  expect(local.failures).toEqual([]);
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  expect(await client.put("still", "served")).toBe(2);
  onReloaded = () => undefined;
  writeFileSync(keyFile, key);
  await server.reloadCertificates();
});
