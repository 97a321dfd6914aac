import Long from "long";
import { expect, it } from "vitest";
import { EtcdClient, GrpcError } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";
import { expectTranscript } from "../transcript.ts";

type Fields = Readonly<Record<string, unknown>>;

const entryText = ({ key, value, create_revision, mod_revision, version, lease }: Fields): string =>
  `<${textOf(key)}=${textOf(value)} created ${create_revision} modified ${mod_revision} version ${version} lease ${lease}>`;

/** A message without its default values. Of a header, only the revision is shown. */
const textOf = (value: unknown): string => {
  if (value instanceof Uint8Array) return Buffer.from(value).toString();
  if (Array.isArray(value)) return `[${value.map(textOf).join(", ")}]`;
  if (typeof value !== "object" || value === null || Long.isLong(value)) return String(value);
  const message = value as Fields;
  if ("mod_revision" in message) return entryText(message);
  const fields = Object.entries(message)
    .map(([name, field]) =>
      name === "header" ? `revision: ${(field as Fields | null)?.["revision"]}` : `${name}: ${textOf(field)}`,
    )
    .filter((field) => !/^\w+: (|0|false|null|undefined|\[\])$|^response: /.test(field));
  return `{${fields.join(", ")}}`;
};

it.each(["keys", "leases", "auth"])("answers as in the transcript of etcd's %s", async (name) => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain", open: name !== "auth" });
  using client = EtcdClient.of(local.cluster);
  const bytesField = name === "auth" ? /^(key|range_end)$/ : /^(key|range_end|value|name)$/;
  await expectTranscript(`etcd-${name}`, async (request) => {
    const [, method, json] = /^(\w+) (.*)$/.exec(request)!;
    const fields = JSON.parse(json!, (field, value) => (bytesField.test(field) ? Buffer.from(value) : value));
    const call = client
      .open(method as "Watch")
      .send(fields)
      .end();
    try {
      const responses = [await call.next(), ...(method === "Watch" ? [await call.next()] : [])];
      const text = responses.map((response) => `${textOf(response)}\n`).join("");
      return text.replace(/(?<=TTL: )\d+(?=, grantedTTL)|(?<=hash: )\d+/, "*");
    } catch (error) {
      if (!(error instanceof GrpcError)) throw error;
      return `! ${error.code} ${error.message}\n`;
    } finally {
      call.cancel();
    }
  });
});

it("Status, MemberList and the header describe the replica", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const { header } = await client.call("Put", { key: Buffer.from("a") });
  const { term, stateSize } = local.servers.get(0)!.status();
  const { members, header: listed } = await client.call("MemberList", {});
  expect(listed).toMatchObject({
    cluster_id: header!.cluster_id,
    member_id: members[0]!.ID,
    raft_term: Long.fromNumber(term, true),
  });
  expect(header!.cluster_id).not.toEqual(header!.member_id);
  const status = await client.call("Status", {});
  expect(textOf({ ...status, raftIndex: 0, raftAppliedIndex: 0, dbSize: 0, dbSizeInUse: 0 })).toBe(
    `{revision: 2, version: 3.7.0, leader: ${members[0]!.ID}, raftTerm: ${term}, storageVersion: 3.7.0, dbSizeQuota: ${stateSize!.bytesMax}, downgradeInfo: {}}`,
  );
});
