import { once } from "node:events";
import { rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { ServiceConnection } from "../../../src/service/client/index.ts";
import { lockCluster } from "../../../src/service/server/index.ts";
import { addressText, readClusterFile } from "../../../src/service/wire/index.ts";
import { EtcdClient, etcdUrlIn } from "../../support/etcd-client.ts";
import { startQuorate } from "../cli/command.ts";
import { flipAt } from "../damage/damaged-cluster.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { commandAnswer, expectTranscript } from "./transcript.ts";

/** What depends on time, on chance, on the release, or on how commands were batched. */
const varying = new RegExp(
  [
    /(?<="(fileBytes|index|bytes|verifiedBytes|applied|remainingMs)":|"release":"|(log index|size|byte) +)\d[\w.-]*/,
    /[\d.,]+(?= of \S+ s left| bytes verified| entries)/,
    /\b[0-9a-f]{64}\b|\d{4}-\d\d-\d\dT[\d:.]+Z/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

const steps: Readonly<Record<string, (local: LocalReplicas, directory: string) => unknown>> = {
  "(stop the replica)": (local) => local.stopOne(0),
  "(start the replica)": (local) => local.startOne(0),
  "(delete its directory)": (_, directory) => rmSync(directory, { recursive: true }),
  "(damage its log)": (_, directory) => flipAt(join(directory, "log"), "a value to damage"),
};

it.each(["kv", "txn", "history", "auth", "export", "snapshot", "mark-restored", "recover", "directory", "certs"])(
  "the commands answer as in the transcript of %s",
  async (name) => {
    await using local = await LocalReplicas.start({ replicas: 1, open: name !== "auth" });
    const leases: string[] = [];
    await expectTranscript(name, async (request) => {
      if (request in steps) {
        await steps[request]!(local, join(local.cluster.directory, "replica-0"));
        return "";
      }
      const answer = await commandAnswer(
        local,
        request.replace(/LEASE(\d)/, (_, count) => leases[count - 1]!),
      );
      if (request.startsWith("lease grant")) leases.push(/\d+/.exec(answer)![0]);
      return leases.reduce((text, id, at) => text.replaceAll(id, `LEASE${at + 1}`), answer).replace(varying, "*");
    });
  },
);

it("the commands answer as in the transcript of member, and keep the cluster file current", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const { clientAddress, peerAddress } = local.servers.get(0)!;
  const addresses = new Map([
    ["OWN", addressText(clientAddress)],
    ["OWN-PEER", addressText(peerAddress)],
  ]);
  for (const name of ["PEER", "MOVED", "FIRST", "SECOND"]) {
    const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    addresses.set(name, `127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
  const names = new Map([...addresses].map(([name, address]) => [address, name]));
  await using connection = await ServiceConnection.open({ cluster: local.cluster.clusterFile });
  using etcd = EtcdClient.of(local.cluster);
  const announced = async (): Promise<string[]> => {
    const { members } = await etcd.call("MemberList", {});
    const peer = names.get(members[1]?.peerURLs[0]?.replace("http://", "") ?? "");
    const { endpoints } = (await connection.status()).get(0)!;
    return endpoints.flatMap(({ id, client }) =>
      id === 0 ? [] : `${id} --peer ${peer} --client ${names.get(client)}`,
    );
  };
  await expectTranscript("member", async (request) => {
    const answer = await commandAnswer(
      local,
      request.replace(/[A-Z]+/g, (name) => addresses.get(name)!),
    );
    const change = /^member (?:add|move) (5 .*)|^member remove 5/.exec(request);
    if (change !== null) await expect.poll(announced).toEqual(change[1] === undefined ? [] : [change[1]]);
    const members = readClusterFile(local.cluster.clusterFile).members.map(
      ({ id, client }) => `${id} ${addressText(client)}`,
    );
    return `${answer}[cluster file: ${members.join(", ")}]\n`.replace(
      /127\.0\.0\.1:\d+/g,
      (address) => names.get(address)!,
    );
  });
});

it("the commands answer as in the transcript of up, for a running cluster", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await commandAnswer(local, "kv put a 1");
  // A running `quorate up` holds this lock.
  const lock = await lockCluster(local.cluster.directory);
  onTestFinished(() => lock!.release());
  await expectTranscript("up", async (request) =>
    (await commandAnswer(local, request))
      .replaceAll(addressText(local.servers.get(0)!.clientAddress), "CLIENT")
      .replaceAll(new URL(etcdUrlIn(local.cluster)).host, "ETCD")
      .replace(new RegExp(`(?<=process |"pid":)${process.pid}`), "PID"),
  );
});

it("lease show counts the remaining time down, and lease renew --keep lasts until Ctrl-C", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const id = (await commandAnswer(local, "lease grant 600")).trim();
  await expect.poll(() => commandAnswer(local, `lease show ${id}`)).toMatch(/^5\d\d\.\d of 600 s left, 0 keys\n$/);
  const { child, finished } = startQuorate(["lease", "renew", id, "--keep", "--data", local.cluster.directory]);
  await once(child.stdout!, "data");
  expect(await commandAnswer(local, "lease list")).toBe(`${id}\n`);
  child.kill("SIGINT");
  expect(await finished).toEqual({ status: 130, stdout: "renewed for 600 s\n", stderr: "" });
});

it("without a majority, only --serializable reads succeed", async () => {
  await using local = await LocalReplicas.start({ replicas: 2 });
  await commandAnswer(local, "kv put a 1");
  await expect.poll(() => local.servers.get(0)!.status().stateSize?.entries).toBe(1);
  await local.stopOne(1);
  for (const read of ["kv get a", "kv get a --prefix", "kv export", "snapshot save DIR/saved"]) {
    expect(await commandAnswer(local, `${read} --timeout 0.2`), read).toContain("[exit 75]");
    expect(await commandAnswer(local, `${read} --timeout 60 --serializable`), read).not.toContain("[exit");
  }
  for (const path of ["a?serializable", "a?serializable&prefix"])
    expect((await fetch(`http://${addressText(local.servers.get(0)!.clientAddress)}/kv/${path}`)).status).toBe(200);
});
