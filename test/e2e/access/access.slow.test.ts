import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { issueCertificates } from "../../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import type { AccessChange } from "../../../src/service/store/auth/access-types.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { until } from "../../support/until.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { RawClient } from "./raw-client.ts";
import { hashWithoutCost, password, SecuredCluster } from "./secured-cluster.ts";

const key = Buffer.from("app/a");
const put = { kind: "put", key: "app/a", value: "1", previous: true };

describe("a cluster with access control", () => {
  let cluster: SecuredCluster;
  beforeAll(async () => {
    cluster = await SecuredCluster.start();
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  const etcdAt = (member: number, name: "stranger" | "reader" = "stranger") =>
    EtcdClient.of(cluster.local.cluster, member, cluster.filesOf(name));

  it("serves a client with a password, locks included, and tells one with a wrong password why not", async () => {
    await using writer = await cluster.client("stranger", { user: "writer", password });
    await cluster.change({
      kind: "grant permission",
      role: "both",
      key: "_locks/own/",
      end: "_locks/own0",
      allows: "readwrite",
    });
    const lock = await writer.lock("own");
    await writer.put("app/a", "1");
    await expect(writer.put("other", "1")).rejects.toMatchObject({ code: "KEY_VALUE", why: "permission denied" });
    await expect(writer.lock("other")).rejects.toMatchObject({ why: "permission denied" });
    await expect(writer.connection.transferLeadership(1)).rejects.toMatchObject({ why: "permission denied" });
    await cluster.change({ kind: "revoke permission", role: "both", key: "_locks/own/", end: "_locks/own0" });
    await until(() => lock.signal.aborted);
    await using wrong = await cluster.client("root", { user: "writer", password: "wrong" });
    await expect(wrong.get("app/a")).rejects.toThrow("the user name or the password is wrong");
    await expect(wrong.lease()).rejects.toMatchObject({ why: "authentication failed" });
  });

  it("reports the end of a registration whose user loses its role", async () => {
    await using writer = await cluster.client("stranger", { user: "writer", password });
    const changes: boolean[] = [];
    const registration = await writer.register("app/up", "1", { onChange: (is) => changes.push(is) });
    await cluster.change({ kind: "revoke role", user: "writer", role: "both" });
    await until(() => registration.signal.aborted);
    await cluster.change({ kind: "grant role", user: "writer", role: "both" });
    expect(changes).toEqual([false]);
  });

  it("ends quiet watches when their right, role, user or certificate goes, and no others", async () => {
    const [user, role, serial] = ["reader", "reads", cluster.serialOf("reader")];
    const range = { role, key: "app/", end: "app0" };
    const grant = { kind: "grant role", user, role } as const;
    const cases: readonly (readonly [string, AccessChange, ...AccessChange[]])[] = [
      [
        "permission denied",
        { kind: "revoke permission", ...range },
        { kind: "grant permission", ...range, allows: "read" },
      ],
      ["permission denied", { kind: "revoke role", user, role }, grant],
      ["permission denied", { kind: "delete user", user }, { kind: "add user", user, password: null }, grant],
      ["certificate revoked", { kind: "revoke certificate", serial }, { kind: "reinstate certificate", serial }],
    ];
    await using root = await cluster.client("root");
    await using reader = await cluster.client("reader");
    using etcd = etcdAt(await cluster.withRole("follower"), "reader");
    const fromRevision = (await root.put("app/a", "first")) + 1;
    const bystander = root.watch("app/a", { fromRevision })[Symbol.asyncIterator]();
    for (const [why, removal, ...repair] of cases) {
      const native = reader.watch("app/b", { fromRevision: await root.put("app/b", why) })[Symbol.asyncIterator]();
      await native.next();
      const stream = etcd.open("Watch").send({ create_request: { key } });
      expect(await stream.next()).toMatchObject({ created: true, canceled: false });
      const ended = expect(native.next()).rejects.toMatchObject({ why });
      await cluster.change(removal);
      await ended;
      expect(await stream.next()).toMatchObject({ canceled: true, cancel_reason: expect.stringMatching(/denied$/) });
      await cluster.change(...repair);
    }
    await root.put("app/a", "last");
    expect((await bystander.next()).done).toBe(false);
  });

  it("keeps other users from reading, using or closing a session, also through a follower", async () => {
    using owner = await cluster.raw("root", await cluster.withRole("leader"));
    const answer = await owner.execute(put);
    for (const name of ["blind", "thief"] as const) {
      using other = await cluster.raw(name, await cluster.withRole("follower"));
      for (const sequence of [0, 1])
        expect(await other.run(put, owner.session!, sequence)).toEqual({ kind: "refused", why: "session expired" });
      other.send({ kind: "close", session: owner.session });
      await other.execute(put);
    }
    expect(await owner.run(put, owner.session!, 0)).toEqual({ kind: "answer", answer });
  });

  it("lets no client name its own principal", async () => {
    const [leader, principal] = [await cluster.withRole("leader"), "tls///root"];
    using first = await cluster.raw("idle", leader);
    const query = { kind: "query", ids: [1], queries: [{ key: "a" }], consistency: "linearizable", principal };
    expect((await first.ask(query)).results).toMatchObject([{ why: "permission denied" }]);
    expect(await first.run(put, 1, 0, { principal })).toEqual({ kind: "ended" });
    using second = await cluster.raw("idle", leader);
    expect(await second.ask({ kind: "act for", principal })).toEqual({ kind: "ended" });
  });

  it("lets only the certificate of a current member act for a user", async () => {
    const leader = await cluster.withRole("leader");
    const directory = dirname(cluster.filesOf("root").authorityFile);
    const { members } = await issueCertificates({ cluster: "test", directory, members: [7] });
    const { security } = readReplicaConfiguration(cluster.local.cluster.replicaFiles.get(0)!);
    const results = [];
    for (const own of [security, { kind: "tls", ...members.get(7)! } as const]) {
      using member = await RawClient.open(own, leader, cluster.local.servers.get(leader)!.clientAddress);
      results.push(await member.query({ key: "a" }));
      member.send({ kind: "act for", principal: "tls///root" });
      results.push(await member.query({ key: "a" }));
    }
    expect(results.map(({ kind }) => kind)).toEqual(["refused", "done", "refused", "refused"]);
  });

  it("shows the hash of the state only to operators", async () => {
    await using idle = await cluster.client("idle");
    await using operator = await cluster.client("operator");
    expect((await idle.connection.status()).get(0)).toMatchObject({ stateHash: null, endpoints: { length: 3 } });
    expect((await operator.connection.status()).get(0)).toMatchObject({ stateHash: expect.any(Number) });
  });

  it("refuses forged tokens without writing to the log", async () => {
    const leader = await cluster.withRole("leader");
    using etcd = etcdAt(leader);
    const commit = () => cluster.local.servers.get(leader)!.status().commit;
    const before = commit();
    for (let at = 0; at < 50; at++)
      await expect(etcd.call("Put", { key }, { token: `forged${at}` })).rejects.toMatchObject({ code: 16 });
    // The service time, and the end of earlier tests' sessions, may add a few entries.
    expect(commit() - before).toBeLessThan(10);
  });

  it("accepts a token at every replica and after restarts, until the password changes, and stores neither", async () => {
    using first = etcdAt(await cluster.withRole("leader"));
    const { token } = await first.call("Authenticate", { name: "writer", password });
    using asRoot = EtcdClient.of(cluster.local.cluster, 0, cluster.filesOf("root"));
    await asRoot.call("UserAdd", { name: "third", password: "never on disk" });
    for (const id of [0, 1, 2]) await cluster.local.stopOne(id);
    for (const id of [0, 1, 2]) await cluster.local.startOne(id);
    cluster.root = await cluster.raw("root", await cluster.withRole("leader"));
    for (const id of [0, 1, 2]) {
      using etcd = etcdAt(id);
      await etcd.call("Put", { key }, { authorization: `Bearer ${token}` });
      await expect(etcd.call("Put", { key })).rejects.toMatchObject({ code: 7 });
    }
    await cluster.change({ kind: "set password", user: "writer", password: hashWithoutCost(password) });
    using etcd = etcdAt(1);
    await expect(etcd.call("Range", { key }, { token })).rejects.toThrow("etcdserver: invalid auth token");
    const { directory } = readReplicaConfiguration(cluster.local.cluster.replicaFiles.get(0)!);
    const disk = readdirSync(directory, { recursive: true, withFileTypes: true })
      .flatMap((entry) => (entry.isFile() ? readFileSync(join(entry.parentPath, entry.name), "latin1") : []))
      .join();
    expect([password, token, "never on disk", "third"].filter((text) => disk.includes(text))).toEqual(["third"]);
  });
});

it("asks for a password on a listener without TLS", async () => {
  await using cluster = await SecuredCluster.start(1, "plain");
  using etcd = EtcdClient.of(cluster.local.cluster);
  await expect(etcd.call("Range", { key })).rejects.toThrow("etcdserver: user name is empty");
  await expect(etcd.call("Authenticate", { name: "root", password: "" })).rejects.toThrow(
    "invalid user ID or password",
  );
  const { token } = await etcd.call("Authenticate", { name: "writer", password }, { token: "old" });
  await etcd.call("Put", { key }, { token });
  await cluster.change({ kind: "disable" });
  await etcd.call("Put", { key: Buffer.from("other") }, { token: "old" });
  await expect(etcd.call("Authenticate", { name: "writer", password })).rejects.toThrow(
    "authentication is not enabled",
  );
});

it("lets no empty password log in, and drops no part of a new password in silence", async () => {
  await using cluster = await SecuredCluster.start(1);
  using etcd = EtcdClient.of(cluster.local.cluster, 0, cluster.filesOf("root"));
  for (const method of ["UserAdd", "UserChangePassword"] as const)
    for (const plain of ["", "other"])
      await expect(etcd.call(method, { name: "writer", password: plain, hashedPassword: "aGFzaA==" })).rejects.toThrow(
        "hashedPassword is not supported",
      );
  await expect(etcd.call("UserAdd", { name: "new", password, options: { no_password: true } })).rejects.toThrow(
    "can't have a password",
  );
  await etcd.call("Authenticate", { name: "writer", password });
  await etcd.call("UserChangePassword", { name: "writer" });
  await etcd.call("UserAdd", { name: "new" });
  await cluster.change({ kind: "set password", user: "idle", password: hashWithoutCost("") });
  await expect(etcd.call("Authenticate", { name: "writer", password })).rejects.toThrow("invalid user ID or password");
  for (const user of ["writer", "new", "idle"]) {
    await expect(etcd.call("Authenticate", { name: user })).rejects.toThrow("invalid user ID or password");
    using raw = await cluster.raw("stranger", 0);
    expect(await raw.ask({ kind: "log in", user, password: "" })).toMatchObject({ outcome: "wrong password" });
  }
});

it("can't be enabled in a cluster without TLS, where a password does no harm", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile, user: "ann", password });
  await client.put("a", "1");
  using raw = await RawClient.open({ kind: "open" }, 0, local.servers.get(0)!.clientAddress);
  expect(await raw.execute({ kind: "access", change: { kind: "enable" } })).toMatchObject({ why: "needs tls" });
});
