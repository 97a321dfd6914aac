import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { connect } from "../../../src/service/client/index.ts";
import { issueCertificates } from "../../../src/service/host/tls/issue-certificates.ts";
import { makeLocalCluster } from "../../../src/service/server/index.ts";
import { configureReplicas } from "../../../src/service/server/local-cluster/local-cluster.ts";
import { addressText, readClusterFile } from "../../../src/service/wire/index.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { quorateHere, scratchFolder, startQuorate } from "../cli/command.ts";

const command = fileURLToPath(new URL("../../../dist/cli/main.js", import.meta.url));
const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A replica warns of a slow disk and of little memory. */
const withoutWarnings = (output: string): string => output.replace(/^\S+Z \w+ +replica \d: .*\n/gm, "");

/** Runs `quorate up` until it is disposed. Resolves once its output ends with `last`. */
const up = async (last: string, ...args: readonly string[]) => {
  const child = spawn(process.execPath, [command, "up", "--replicas", "1", ...args], { cwd: folder });
  const closed = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  await expect.poll(() => output).toContain(last);
  const stop = async (): Promise<string> => {
    child.kill();
    const [code] = await closed;
    return `${withoutWarnings(output)}[exit ${code}]\n`;
  };
  return {
    output: withoutWarnings(output),
    lines: () => output,
    stop,
    [Symbol.asyncDispose]: async () => void (await stop()),
  };
};

it("`quorate up --etcd` prints what a client needs, and can change the listener of an existing cluster", async () => {
  const key = Buffer.from("a");
  let address: string;
  {
    await using running = await up("Ctrl-C", "--etcd");
    const line = /etcdctl [\s\S]* put greeting hello/.exec(running.output)![0];
    expect(Math.max(...running.output.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
    const option = (name: string): string => new RegExp(`--${name} (\\S+) \\\\\n`).exec(line)![1]!;
    const [ca, cert, own] = ["cacert", "cert", "key"].map((name) => readFileSync(join(folder, option(name))));
    address = option("endpoints");
    using client = new EtcdClient(`https://${address}`, { ca, cert, key: own });
    await client.call("Put", { key });
    const { cluster, members } = readClusterFile(join(folder, "quorate-data", "cluster.json"));
    const said = (await running.stop())
      .replace(cluster, "NAME")
      .replace(addressText(members[0]!.client), "CLIENT")
      .replace(address, "ETCD")
      .replace(/process \d+/, "process PID");
    await expect(said).toMatchFileSnapshot("../service/golden/up-new.golden.txt");
  }
  {
    await using running = await up("\n}", "--etcd", "plain", "--json");
    expect(JSON.parse(running.output)).toMatchObject({
      directory: join(folder, "quorate-data"),
      alreadyRunning: false,
      leader: 0,
      etcdEndpoints: [`http://${address}`],
    });
    using client = new EtcdClient(`http://${address}`);
    expect((await client.call("Range", { key })).kvs).toHaveLength(1);
  }
  await using running = await up("\n}", "--etcd", "off", "--json");
  expect(JSON.parse(running.output).etcdEndpoints).toEqual([]);
  expect(readFileSync(join(folder, "quorate-data", "replica-0.json"), "utf8")).not.toContain('"etcd"');
});

it("`quorate up` saves --retention, and with --restart it starts a killed replica again", async () => {
  const data = join(folder, "restarting");
  await using running = await up("\n}", "--data", data, "--retention", "2h", "--restart", "--json");
  expect(JSON.parse(readFileSync(join(data, "replica-0.json"), "utf8")).retention).toBe("2h");
  const { pid } = JSON.parse(running.output).replicas[0];
  process.kill(pid, "SIGKILL");
  const pidNow = async () =>
    JSON.parse((await quorateHere(["status", "--data", data, "--json"])).stdout).replicas[0].pid;
  await expect.poll(async () => ![pid, null].includes(await pidNow())).toBe(true);
  await expect.poll(running.lines).toContain("INFO  replica 0: is the leader in term 2");
  expect(running.lines()).not.toMatch(/replica 0: (starting|started|the members are)/);
  expect(await running.stop()).toBe(
    `${running.output}replica 0 was killed by SIGKILL. It will be restarted.\n[exit 0]\n`,
  );
});

it("`quorate up --studio` serves the studio, also with --json, and renews certificates that expire soon", async () => {
  const directory = join(folder, "studio");
  await makeLocalCluster({ directory, cluster: "studio", replicas: 1 });
  await issueCertificates({ directory: join(directory, "certificates"), cluster: "studio", members: [0], days: 29 });
  await using running = await up("the studio is at", "--data", directory, "--studio", "--json");
  expect(running.output).toContain("renewed the certificates");
  const page = await fetch(/the studio is at (\S+)/.exec(running.output)![1]!);
  expect(await page.text()).toMatch(/<title>.*quorate/);
});

it("`quorate serve --bootstrap` founds a cluster without one of its voters", async () => {
  const directory = join(folder, "founded");
  const cluster = await makeLocalCluster({ directory, cluster: "founded", replicas: 3, open: true });
  await configureReplicas(cluster, { quotaBytes: 100_000, retention: "off" });
  const replicas = [["--bootstrap"], []].map((flags, id) =>
    startQuorate(["serve", "--config", cluster.replicaFiles.get(id)!, "--retention", "10revisions", ...flags]),
  );
  for (const { child, finished } of replicas) onTestFinished(async () => void (child.kill() && (await finished)));
  await once(replicas[1]!.child.stdout!, "data");
  await using kv = await connect({ cluster: cluster.clusterFile, timeoutMs: 60_000 });
  const revision = await kv.put("a", "1");
  // The quota comes from the file, and `--retention` overrides the file.
  await expect(kv.put("a", new Uint8Array(100_000))).rejects.toMatchObject({ why: "no space" });
  const readOld = () => kv.put("a", "2").then(() => kv.range("a", { revision }).catch(({ code }) => code));
  await expect.poll(readOld, { interval: 1 }).toBe("COMPACTED");
  replicas[1]!.child.kill("SIGINT");
  expect(await replicas[1]!.finished).toMatchObject({
    status: 0,
    stdout: `replica 1 of founded serves clients at ${addressText(readClusterFile(cluster.clusterFile).members[1]!.client)}\n`,
  });
});
