import { resolve } from "node:path";
import { expect, it } from "vitest";
import { JsonFields } from "../../wire/json-fields.ts";
import { replicaConfigurationIn } from "./replica-configuration.ts";

const path = (name: string): string => resolve("/folder", name);
const file = path("replica.json");
const at = (port: number, host = "localhost") => ({ host, port });
const common = { cluster: "orders", member: 3, security: { kind: "open" } };
const members = [{ id: 3, peer: "localhost:1", client: "[::1]:2" }];
const unchanged = { adminNames: ["db"], electionTimeoutMs: 300, quotaBytes: 5, snapshotEvery: 10 };
const etcd = { url: "https://db:6", progressMs: 100, clientCertificates: "optional" };
const tls = { kind: "tls", authority: "a", certificate: "c", key: "k" };
const tlsRead = { kind: "tls", authorityFile: path("a"), certificateFile: path("c"), keyFile: path("k") };

it.each([
  [{ joins: false }, {}],
  [unchanged, unchanged],
  [
    { joins: true, admin: "localhost:3", machine: "../m.ts" },
    { voters: [], admin: at(3), machine: resolve("/m.ts") },
  ],
  [
    { etcd: { ...etcd, address: ["localhost:4", "db:5"], security: tls, revocationList: "r" } },
    {
      etcd: { ...etcd, address: at(4), moreAddresses: [at(5, "db")], security: tlsRead, revocationListFile: path("r") },
    },
  ],
])("reads a replica's configuration with %j", (fields, expected) => {
  const json = new JsonFields(file, "", { format: 1, ...common, directory: "data", members, ...fields });
  expect(replicaConfigurationIn(json, file)).toEqual({
    ...common,
    file,
    directory: path("data"),
    members: [{ id: 3, peer: at(1), client: at(2, "::1") }],
    voters: [3],
    quotaBytes: 2 ** 31,
    ...expected,
  });
});
