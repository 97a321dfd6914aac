import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { issueCertificates } from "../../../src/service/host/index.ts";
import { freePorts, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { addressText, readClusterFile } from "../../../src/service/wire/index.ts";
import { quorateHere } from "../cli/command.ts";
import { contentOf } from "../cli/folder-content.ts";
import { LocalReplicas } from "./local-replicas.ts";

const member = ({ cluster }: LocalReplicas, line: string) =>
  quorateHere(["member", ...line.split(" "), "--cluster", cluster.clusterFile]);

const addressesOf = ({ cluster }: LocalReplicas, id: number): readonly [peer: string, client: string] => {
  const { peer, client } = readReplicaConfiguration(cluster.replicaFiles.get(0)!).members[id]!;
  return [addressText(peer), addressText(client)];
};

const start = async (): Promise<LocalReplicas> => {
  const local = await LocalReplicas.start({ open: false, raft: { catchUpMs: 500 } });
  await expect.poll(async () => (await member(local, "lead 0")).status).toBe(0);
  return local;
};

it("a wrong id or address is refused, and changes nothing", async () => {
  await using local = await start();
  await local.stopOne(2);
  const [peer0, client0] = addressesOf(local, 0);
  const [peer1, client1] = addressesOf(local, 1);
  const [peer2, client2] = addressesOf(local, 2);
  const [peer, client] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const free = `--peer ${peer} --client ${client}`;
  const file = readFileSync(local.cluster.clusterFile, "utf8");
  const alias = client1.replace("127.0.0.1", "localhost");
  for (const [line, cause] of [
    [
      `replace 1 3 ${free}`,
      "replica 1 is running: correct the id, or stop that replica first. Unreachable: replica 2.",
    ],
    [`replace 7 3 ${free}`, "there is no replica 7"],
    [`replace 2 2 ${free}`, "both ids are 2"],
    [`replace 2 1 ${free}`, "replica 1 is already a voter"],
    [`replace 2 3 --peer ${peer1} --client ${client}`, "is an address of replica 1, which is running"],
    [`replace 2 3 ${free} --timeout 2`, `replica 3 does not answer at ${client}`],
    ["remove 1", "a majority of the voters would not be running"],
    [`add 3 --peer ${peer} --client ${client0}`, "is an address of replica 0, which is running"],
    [`add 1 ${free}`, "replica 1 is already a member"],
    [`add 3 --peer ${peer} --client ${peer}`, "a port for each"],
    [`add 3 --peer ${peer} --client 127.0.0.1:77000`, "a port from 1 to 65535"],
    [`move 2 --peer ${peer0} --client ${client}`, "is an address of replica 0, which is running"],
    [`move 1 ${free}`, `replica 1 is running at ${client1}, and does not answer at ${client}`],
    [`move 1 --peer ${peer} --client ${client1}`, "listens for peers on port"],
    [`move 0 --peer ${peer} --client ${alias}`, "member/1"],
  ])
    expect(await member(local, line!), line).toMatchObject({ status: 64, stderr: expect.stringContaining(cause!) });
  expect(readFileSync(local.cluster.clusterFile, "utf8")).toBe(file);
  expect((await member(local, "list")).stdout).toBe(
    `0\tvoter\t${peer0}\t${client0}\n1\tvoter\t${peer1}\t${client1}\n2\tvoter\t${peer2}\t${client2}\tunreachable\n`,
  );
});

it("a recovery is refused while the other replicas have a leader, and changes nothing", async () => {
  await using local = await start();
  await local.stopOne(2);
  const { directory } = readReplicaConfiguration(local.cluster.replicaFiles.get(2)!);
  const before = contentOf(directory);
  expect(await quorateHere(["recover", "--config", local.cluster.replicaFiles.get(2)!])).toMatchObject({
    status: 64,
    stderr: expect.stringContaining("still has a leader, replica 0"),
  });
  expect(contentOf(directory)).toEqual(before);
});

it("a replacement at the old addresses keeps the old voter until it has caught up, and can be repeated", async () => {
  await using local = await start();
  await local.stopOne(2);
  const { directory, clusterFile, replicaFiles } = local.cluster;
  const [peer, client] = addressesOf(local, 2);
  const replace = `replace 2 3 --peer ${peer} --client ${client}`;
  const kinds = async () =>
    (await member(local, "list")).stdout
      .match(/^\d\t\w+/gm)!
      .join()
      .replaceAll("\t", " ");
  const late = (cause: string) => ({ status: 75, stderr: expect.stringContaining(cause) });
  await member(local, `add 3 --peer ${peer} --client ${client}`);
  expect(await member(local, replace)).toMatchObject(late("replica 3 has not caught up in time"));
  expect(await member(local, `${replace} --timeout 2`)).toMatchObject(late("did not finish within 2 s"));
  expect(await kinds()).toBe("0 voter,1 voter,2 voter,3 learner");
  expect((await member(local, `replace 2 3 --peer ${client} --client ${peer}`)).stderr).toContain(
    "with other addresses",
  );

  await issueCertificates({ directory: join(directory, "certificates"), cluster: "test", members: [3] });
  const text = readFileSync(replicaFiles.get(2)!, "utf8").replace(/(member-|replica-|"id": |"member": )2/g, "$13");
  writeFileSync(replicaFiles.get(2)!, JSON.stringify({ ...JSON.parse(text), joins: true }));
  await member(local, `move 3 --peer 127.0.0.1:${(await freePorts(1))[0]} --client ${client}`);
  await local.startOne(2);
  const status = async () => (await quorateHere(["status", "--cluster", clusterFile])).stdout;
  await expect.poll(status).toMatch(/^3 .* learner /m);
  expect((await member(local, "promote 3 --timeout 60")).stderr).toContain("the leader has not reached it at");
  await member(local, `move 3 --peer ${peer} --client ${client}`);
  await expect.poll(async () => (await member(local, `${replace} --timeout 60`)).stderr).toBe("");
  expect(await kinds()).toBe("0 voter,1 voter,3 voter");
  expect(await member(local, replace)).toMatchObject({ status: 0, stdout: expect.stringContaining("nothing to do") });
  expect(readClusterFile(clusterFile).members.map(({ id }) => id)).toEqual([0, 1, 3]);

  // A recovery also asks the members that only the data directory knows.
  await local.stopOne(0);
  const own = JSON.parse(readFileSync(replicaFiles.get(0)!, "utf8"));
  writeFileSync(replicaFiles.get(0)!, JSON.stringify({ ...own, members: own.members.slice(0, 1) }));
  await expect.poll(async () => (await member(local, "lead 3")).status).toBe(0);
  const recovered = await quorateHere(["recover", "--config", replicaFiles.get(0)!]);
  expect(recovered.stderr).toContain("still has a leader, replica 3");
});
