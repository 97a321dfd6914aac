import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addressText, readClusterFile } from "../../src/service/wire/index.ts";
import { quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { EtcdCluster } from "../judges/cluster.ts";
import { ApiServer } from "../judges/kubernetes/api-server.ts";

const manifest = readFileSync("deploy/backup-cronjob.yml", "utf8");
const folder = scratchFolder();

let store: EtcdCluster;
let server: ApiServer;
const apply = (text: string, ...flags: string[]) =>
  server.kubectl(["apply", "--validate=strict", "--warnings-as-errors", "--filename=-", ...flags], text);
const stored = async (kind: string) =>
  JSON.parse((await server.kubectl(["get", kind, "quorate-backup", "--namespace=quorate", "--output=json"])).stdout);

beforeAll(async () => {
  store = await EtcdCluster.start("tls", { replicas: 1 });
  server = await ApiServer.start(store);
  const labels = { "pod-security.kubernetes.io/warn": "restricted" };
  await server.answers(201, "POST", "/api/v1/namespaces", { metadata: { name: "quorate", labels } });
  const { code, output } = await apply(manifest);
  expect(code, output).toBe(0);
});
afterAll(async () => {
  await server?.[Symbol.asyncDispose]();
  await store?.[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

it.each([
  ["0 3 * * *", "0 25 * * *", "spec.schedule"],
  ["runAsNonRoot: true", "runAsNonRoot: false", "would violate PodSecurity"],
])("kube-apiserver accepts the CronJob, but not if %s becomes %s", async (right, wrong, message) => {
  const { code, output } = await apply(manifest.replace(right, wrong), "--dry-run=server");
  expect({ code, output }).toEqual({ code: 1, output: expect.stringContaining(message) });
});

it("the job's arguments and cluster file save a backup in its volume", async () => {
  const [{ data }, { spec }] = await Promise.all(["configmap", "cronjob"].map(stored));
  const [container] = spec.jobTemplate.spec.template.spec.containers;
  const mounts = Object.fromEntries(
    container.volumeMounts.map(({ name, mountPath }: Record<string, string>) => [name, join(folder, mountPath!)]),
  );
  for (const name of ["backups", "client"]) mkdirSync(mounts[name], { recursive: true });
  // The store of the API server stands in for the StatefulSet.
  const { directory, clusterFile } = store.processes.cluster;
  const { cluster, members } = readClusterFile(clusterFile);
  cpSync(join(directory, "certificates"), mounts["certificates"], { recursive: true });
  await quorateHere(["certs", mounts["certificates"], "--cluster", cluster, "--clients", "backup"]);
  const file = {
    ...JSON.parse(data["cluster.json"]),
    cluster,
    members: [{ id: 0, client: addressText(members[0]!.client) }],
  };
  writeFileSync(join(mounts["client"], "cluster.json"), JSON.stringify(file));
  const args = container.args.map((word: string) => word.replace(/^\//, `${folder}/`));
  expect(await quorateHere(args)).toMatchObject({ status: 0, stderr: "" });
  expect(readdirSync(mounts["backups"])).toEqual([expect.stringMatching(/Z\.snapshot$/)]);
});
