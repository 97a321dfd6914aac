import { X509Certificate } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readCredentials } from "../../../src/service/host/tls/credentials.ts";
import { configureReplica, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { addressText, readClusterFile, setClusterMember } from "../../../src/service/wire/index.ts";
import { isOneSentence, quorateHere, scratchFolder } from "./command.ts";
import { changedSince, contentOf } from "./folder-content.ts";

let folder = "";
beforeEach(() => {
  folder = scratchFolder();
});
afterEach(() => rmSync(folder, { recursive: true }));

const inOrders = (...path: string[]): string => join(folder, "orders", ...path);
const fileOf = (host: string): string => inOrders("hosts", host, "replica.json");
const peersOf = (host: string) =>
  readReplicaConfiguration(fileOf(host)).members.map(({ id, peer }) => `${id} ${addressText(peer)}`);

const setup = (line: string) => {
  const [subcommand, directory, ...rest] = line.split(" ");
  return quorateHere(["setup", subcommand!, join(folder, directory!), ...rest]);
};

const expectRefused = async (line: string, cause: string): Promise<void> => {
  const before = contentOf(folder);
  const finished = await setup(line);
  expect(finished).toMatchObject({ status: 64, stderr: expect.stringContaining(cause) });
  expect([isOneSentence(finished), changedSince(before, folder)]).toEqual([true, []]);
};

describe("quorate setup create", () => {
  it("writes a complete folder for each host, without the authority's key", async () => {
    expect(await setup("create orders DB1.example 10.0.0.2 [2001:db8:0::3] --etcd")).toMatchObject({ status: 0 });
    const files = contentOf(inOrders("hosts", "db1.example"));
    expect(Object.keys(files)).toEqual([
      "authority.crt",
      "member-0.crt",
      "member-0.key",
      "quorate.service",
      "replica.json",
    ]);
    expect(files["quorate.service"]).toBe(readFileSync("deploy/quorate.service", "utf8"));
    const [named, ipv4, ipv6] = await Promise.all(
      ["db1.example", "10.0.0.2", "2001_db8__3"].map(async (host) => {
        const { security, cluster, member, etcd } = readReplicaConfiguration(fileOf(host));
        const { cert } = await readCredentials(security as never, cluster, member);
        return { certificate: new X509Certificate(cert), url: etcd?.url };
      }),
    );
    expect([named!.certificate.checkHost("db1.example"), named!.url]).toEqual([
      "db1.example",
      "https://db1.example:2379",
    ]);
    expect([ipv4!.certificate.checkIP("10.0.0.2"), ipv4!.url]).toEqual(["10.0.0.2", "https://10.0.0.2:2379"]);
    expect([ipv6!.certificate.checkIP("2001:db8::3"), ipv6!.url]).toEqual([
      "2001:db8::3",
      "https://[2001:db8::3]:2379",
    ]);
    for (const file of [inOrders("cluster.json"), inOrders("clients", "backup", "cluster.json")])
      expect(readClusterFile(file).members.map(({ client }) => client.host)).toEqual([
        "db1.example",
        "10.0.0.2",
        "2001:db8::3",
      ]);
  });

  it("lets a replica listen on all interfaces instead of its own name, which Debian maps to loopback", async () => {
    await setup("create orders db1 db2 10.0.0.3");
    expect(peersOf("db1")).toEqual(["0 [::]:7600", "1 db2:7600", "2 10.0.0.3:7600"]);
    expect(peersOf("10.0.0.3")).toEqual(["0 db1:7600", "1 db2:7600", "2 10.0.0.3:7600"]);
    const configuration = readReplicaConfiguration(fileOf("db1"));
    expect([configuration.admin?.host, configuration.adminNames, configuration.etcd]).toEqual([
      "::",
      ["db1"],
      undefined,
    ]);
  });

  it.each([
    ["db1", "::", "/var/lib/quorate/data"],
    ["10.0.0.1", "10.0.0.1", "/var/lib/quorate/data"],
    ["127.0.0.2", "127.0.0.2", "data"],
  ])(
    "lets the replica on %s listen on %s with the usual ports, and keep its data in %s",
    async (host, listens, data) => {
      mkdirSync(inOrders());
      const { stdout } = await setup(`create orders ${host} --etcd`);
      const at = (port: number) => ({ host: listens, port });
      expect(readReplicaConfiguration(fileOf(host))).toMatchObject({
        cluster: "orders",
        directory: resolve(inOrders("hosts", host), data),
        members: [{ id: 0, peer: at(7600), client: at(7700) }],
        admin: at(7800),
        etcd: { address: at(2379) },
        security: { kind: "tls" },
      });
      expect(stdout.includes("quorate serve --config")).toBe(host === "127.0.0.2");
    },
  );

  it("gives the operator the cluster file and the backup a folder, and lists five hosts as JSON", async () => {
    const hosts = ["db1", "db2", "db3", "db4", "db5"];
    expect(JSON.parse((await setup(`create orders ${hosts.join(" ")} --json`)).stdout)).toEqual({
      cluster: "orders",
      clients: [inOrders("clients", "backup")],
      hosts: hosts.map((host, id) => ({
        id,
        host,
        peer: `${host}:7600`,
        client: `${host}:7700`,
        folder: inOrders("hosts", host),
      })),
    });
    expect(readClusterFile(inOrders("cluster.json")).security).toMatchObject({
      certificateFile: inOrders("certificates", "client-operator.crt"),
    });
    const backup = inOrders("clients", "backup");
    expect(Object.keys(contentOf(backup))).toEqual([
      "authority.crt",
      "client-backup.crt",
      "client-backup.key",
      "cluster.json",
    ]);
    expect(readClusterFile(join(backup, "cluster.json")).security).toMatchObject({
      keyFile: join(backup, "client-backup.key"),
    });
    for (const key of [join(backup, "client-backup.key"), inOrders("hosts", "db5", "member-4.key")])
      expect(statSync(key).mode & 0o777).toBe(0o600);
  });

  it.each([
    ["create orders db1 db2 db3 db4", "1, 3 or 5 hosts, not 4"],
    ["create orders db1 db2 db3 db4 db5 db6 db7", "1, 3 or 5 hosts, not 7"],
    ["create db1 db2 db3", "1, 3 or 5 hosts, not 2"],
    ["create orders db1,db2,db3", "a word of its own"],
    ["create orders db1 db2 db3:7600", "without a port"],
    ["create orders db1 db2 10.0.0.256", "is not a host name or an IP address"],
    ["create orders db1 db2 ../db3", "is not a host name or an IP address"],
    ["create orders db1 db2 fe80::1%eth0", "is not a host name or an IP address"],
    ["create orders db1 db2 0.0.0.0", "names no machine"],
    ["create orders db1 db2 DB1", "db1 is given twice"],
    ["create orders db1 2001:db8::1 2001:db8:0::1", "is given twice"],
    ["create orders localhost 127.0.0.1 127.0.0.2", "is given twice"],
    ["create orders db1 db2 127.0.0.1", "cannot reach the loopback address"],
    ["create my_orders db1 db2 db3", "gives the cluster its name"],
    ["add orders db4", "name the folder that `quorate setup create` made"],
    ["renew orders", "name the folder that `quorate setup create` made"],
    ["update orders", "name the folder that `quorate setup create` made"],
  ])("refuses `%s` before it writes anything", expectRefused);
});

describe("an existing setup", () => {
  beforeEach(async () => void (await setup("create orders db1 db2 db3 --etcd")));

  it("is not overwritten, and takes no second replica on a host", async () => {
    await expectRefused("create orders db4 db5 db6", "exists already: name a new folder");
    await expectRefused("add orders db2", "exists already: name another host");
    await expectRefused("add orders 127.0.0.5", "cannot reach the loopback address");
    rmSync(inOrders("certificates", "authority.key"));
    await expectRefused("add orders db4", "put it back first");
    await expectRefused("renew orders", "put it back first");
  });

  it("gives a new replica an unused id and the settings of the others, and changes no other file", async () => {
    await configureReplica(fileOf("db1"), { retention: "off", quotaBytes: 1_000 });
    setClusterMember(inOrders("cluster.json"), 2, null);
    const before = contentOf(inOrders());
    expect((await setup("add orders db4")).stdout).toMatch(
      /member replace OLD 3 .*\s+--peer db4:7600 --client db4:7700/,
    );
    expect(changedSince(before, inOrders()).filter((name) => !/member-3|hosts\/db4/.test(name))).toEqual([]);
    expect(peersOf("db4")).toEqual(["0 db1:7600", "1 db2:7600", "3 [::]:7600"]);
    const own = { member: 3, voters: [], quotaBytes: 1_000, adminNames: ["db4"], etcd: { url: "https://db4:2379" } };
    expect(readReplicaConfiguration(fileOf("db4"))).toMatchObject({
      ...own,
      directory: resolve("/var/lib/quorate/data"),
    });
    expect(new X509Certificate(readFileSync(inOrders("hosts", "db4", "member-3.crt"))).checkHost("db4")).toBe("db4");
    // Deleting the folder undoes the command, but the id may have been in use.
    rmSync(inOrders("hosts", "db4"), { recursive: true });
    expect(JSON.parse((await setup("add orders db4 --json")).stdout).hosts).toMatchObject([{ id: 4, host: "db4" }]);
  });

  it("gives a new replica the ports, loopback addresses and names that the operator has chosen", async () => {
    const chosen = { admin: "127.0.0.1:7801", adminNames: ["db1", "metrics"], etcd: { address: "10.0.0.1:2479" } };
    writeFileSync(fileOf("db1"), JSON.stringify({ ...JSON.parse(readFileSync(fileOf("db1"), "utf8")), ...chosen }));
    await setup("add orders db4");
    expect(JSON.parse(readFileSync(fileOf("db4"), "utf8"))).toMatchObject({
      admin: "127.0.0.1:7801",
      adminNames: ["db4", "metrics"],
      etcd: { address: "[::]:2479", url: "https://db4:2479" },
    });
  });

  it("lets a new replica take over the host of a lost one", async () => {
    renameSync(inOrders("hosts", "db2"), inOrders("lost"));
    expect((await setup("add orders db2")).stdout).toContain("member replace 1 3");
    expect(peersOf("db2")).toEqual(["0 db1:7600", "2 db3:7600", "3 [::]:7600"]);
    await expectRefused("update orders", "finish `quorate member replace`");
  });

  it("renews the certificates of its hosts and clients and nothing else, also during a replacement", async () => {
    renameSync(inOrders("hosts", "db2"), inOrders("lost"));
    await setup("add orders db4");
    const before = contentOf(inOrders());
    expect(JSON.parse((await setup("renew orders --json")).stdout)).toEqual({
      cluster: "orders",
      hosts: [
        { id: 0, folder: inOrders("hosts", "db1") },
        { id: 2, folder: inOrders("hosts", "db3") },
        { id: 3, folder: inOrders("hosts", "db4") },
      ],
      clients: [inOrders("clients", "backup")],
    });
    const owners = [
      ...["client-backup", "client-operator", "member-0", "member-2", "member-3"].map((one) => `certificates/${one}`),
      ...["clients/backup/client-backup", "hosts/db1/member-0", "hosts/db3/member-2", "hosts/db4/member-3"],
    ];
    expect(changedSince(before, inOrders())).toEqual(owners.flatMap((owner) => [`${owner}.crt`, `${owner}.key`]));
    expect(new X509Certificate(readFileSync(inOrders("hosts", "db4", "member-3.crt"))).checkHost("db4")).toBe("db4");
  });

  it("is updated with the current members and certificates, and keeps other settings", async () => {
    await setup("add orders db4");
    await configureReplica(fileOf("db1"), { quotaBytes: 1_000 });
    setClusterMember(inOrders("cluster.json"), 3, "db4:7700");
    setClusterMember(inOrders("cluster.json"), 1, null);
    await quorateHere(["certs", inOrders("certificates"), "--cluster=orders", "--members=0", "--clients=web"]);
    writeFileSync(inOrders("hosts", "db1", "quorate.service"), "edited");
    const stderr = expect.stringContaining("replica 1 is not a member");
    expect(await setup("update orders")).toMatchObject({ status: 0, stderr });
    expect(peersOf("db1")).toEqual(["0 [::]:7600", "2 db3:7600", "3 db4:7600"]);
    expect(readReplicaConfiguration(fileOf("db1")).quotaBytes).toBe(1_000);
    expect(readReplicaConfiguration(fileOf("db4")).voters).toEqual([0, 2, 3]);
    const files = contentOf(inOrders());
    expect(files["hosts/db1/quorate.service"]).toBe("edited");
    expect(files["hosts/db1/member-0.crt"]).toBe(files["certificates/member-0.crt"]);
    expect(files["hosts/db1/member-0.key"]).toBe(files["certificates/member-0.key"]);
    expect(files["clients/web/client-web.key"]).toBe(files["certificates/client-web.key"]);
    expect(readClusterFile(inOrders("clients", "backup", "cluster.json")).members.map(({ id }) => id)).toEqual([
      0, 2, 3,
    ]);
  });
});
