import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const translate = async (line: string, env: NodeJS.ProcessEnv = {}) => {
  const { status, stdout, stderr } = await quorateHere(["serve", ...line.split(/\s+/).filter(Boolean)], { env });
  expect(status).toBe(64);
  const file = join(folder, "replica.json");
  writeFileSync(file, stdout);
  return { stdout, stderr, load: () => readReplicaConfiguration(file) };
};

it("prints a configuration that loads for the flags of kubeadm's manifest", async () => {
  const { load, stderr } = await translate(`etcd --advertise-client-urls=https://10.0.0.2:2379
    --cert-file=/pki/server.crt --client-cert-auth=true --data-dir=/var/lib/etcd
    --experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s
    --initial-advertise-peer-urls=https://10.0.0.2:2380 --initial-cluster-state=existing
    --initial-cluster=b=https://10.0.0.2:2380,a=https://10.0.0.1:2380 --key-file=/pki/server.key
    --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.2:2379 --listen-metrics-urls=http://127.0.0.1:2381
    --listen-peer-urls=https://10.0.0.2:2380 --name=b --peer-cert-file=/pki/peer.crt --peer-client-cert-auth=true
    --snapshot-count=10000 --trusted-ca-file=/pki/ca.crt`);
  expect(load()).toMatchObject({
    member: 1,
    voters: [0, 1],
    directory: resolve("/var/lib/etcd/quorate"),
    members: [{ peer: { host: "10.0.0.1", port: 2380 } }, { client: { host: "10.0.0.2", port: 7700 } }],
    admin: { port: 2381 },
    security: { certificateFile: join(folder, "member-1.crt") },
    retention: "off",
    snapshotEvery: 10_000,
    etcd: {
      address: { host: "127.0.0.1" },
      moreAddresses: [{ host: "10.0.0.2" }],
      url: "https://10.0.0.2:2379",
      security: { authorityFile: resolve("/pki/ca.crt") },
      clientCertificates: "required",
      progressMs: 5_000,
    },
  });
  expect(stderr).not.toContain("adminNames");
  expect(stderr).toContain("No counterpart: --experimental-initial-corrupt-check.");
  expect(stderr).toContain("No counterpart: --peer-cert-file, --peer-client-cert-auth.");
});

it("translates the token, the quota, the election timeout and the files of TLS", async () => {
  const { load } = await translate(`--initial-cluster-token=orders --quota-backend-bytes=5000 --election-timeout=2500
    --listen-client-urls=https://127.0.0.1:2379 --cert-file=server.crt --key-file=server.key --client-crl-file=ca.crl`);
  expect(load()).toMatchObject({
    cluster: "orders",
    quotaBytes: 5_000,
    electionTimeoutMs: 2_500,
    etcd: {
      security: { certificateFile: resolve("server.crt"), keyFile: resolve("server.key") },
      revocationListFile: resolve("ca.crl"),
      clientCertificates: "optional",
    },
  });
});

it("reads etcd's variables, lets flags override them, and prints no secret", async () => {
  expect((await translate("", { ETCD_PORT: "tcp://10.0.0.1:2379" })).stderr).toContain("required option '--config");
  const variables = {
    ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379",
    ETCD_AUTO_COMPACTION_RETENTION: "8",
    ETCD_DISCOVERY_PASSWORD: "secret",
    ETCD_DATA_DIRS: "secret",
    ETCD_PORT_2379_TCP_ADDR: "10.0.0.1",
    ETCD_CLIENT_SERVICE_HOST: "10.0.0.1",
  };
  const { load, stdout, stderr } = await translate("", variables);
  expect(load()).toMatchObject({ retention: { ms: 28_800_000 }, etcd: { allowRemotePlaintext: true } });
  expect(stderr).toContain("No counterpart: ETCD_DISCOVERY_PASSWORD.");
  expect(stderr).toContain("unknown to etcd: ETCD_DATA_DIRS.");
  expect(stdout + stderr).not.toContain("secret");
  const retentionWith = async (line: string) => (await translate(line, variables)).load().retention;
  expect(await retentionWith("-auto-compaction-retention 1h30m")).toEqual({ ms: 5_400_000 });
  expect(await retentionWith("--auto-compaction-mode revision")).toEqual({ revisions: 8 });
  expect((await translate(`--config=${join(folder, "none.json")}`, variables)).stderr).toContain("cannot be read");
});

it.each([
  ["0.0.0.0", "::"],
  ["[::]", "::"],
  ["localhost", "127.0.0.1"],
  ["[::1]", "::1"],
])("listens where etcd does for the host %s: on %s", async (given, host) => {
  const flags = ["peer", "client", "metrics"].map((name, at) => `--listen-${name}-urls http://${given}:${2380 + at}`);
  expect((await translate(flags.join(" "))).load()).toMatchObject({
    members: [{ peer: { host }, client: { host } }],
    admin: { host },
    etcd: { address: { host } },
  });
});

it("does not serve native clients in plain text on the network if etcd served its clients only on loopback", async () => {
  expect((await translate("--name a")).load().security.kind).toBe("open");
  expect((await translate("--listen-peer-urls http://10.0.0.1:2380")).load().security.kind).toBe("tls");
});

it.each([
  [
    "--listen-client-urls http://127.0.0.1:2379,https://10.0.0.1:2379",
    "http://127.0.0.1:2379 of --listen-client-urls is left out",
  ],
  ["--listen-client-urls 10.0.0.1:2379", "--listen-client-urls must be made of URLs with ports"],
  ["--initial-cluster a=http://a:2380", 'includes this member\'s --name, "default"'],
  ["--election-timeout 100", "Correct this before use: electionTimeoutMs must be"],
  ["--watch-progress-notify-interval 5", "must be a duration"],
  ["--name a --dta-dir x", "unknown to etcd: --dta-dir."],
  ["--listen-client-urls http://0.0.0.0:2379", 'a service or of a proxy\'s upstream, to "adminNames"'],
  ["--data-dir data", `--data-dir is relative, and becomes ${resolve("data")}.`],
  ["--wal-dir /fast", 'The log is in "directory"'],
  ["--config-file etcd.yml", "The file is not read"],
])("explains what is lost or wrong in %s", async (line, text) => {
  expect((await translate(line)).stderr).toContain(text);
});
