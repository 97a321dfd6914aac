import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { quorate } from "../e2e/processes/replica-processes.ts";
import { EtcdCluster } from "../judges/cluster.ts";
import { ApiServer } from "../judges/kubernetes/api-server.ts";
import { debianEtcdctl } from "../judges/programs.ts";
import { outputOf, Running } from "../judges/run.ts";

const manifest = readFileSync("deploy/statefulset.yml", "utf8");
const folder = scratchFolder();
const pods = ["quorate-0", "quorate-1", "quorate-2"];
const hosts = pods.map((pod) => `${pod}.quorate.quorate.svc`);

let store: EtcdCluster;
let server: ApiServer;
const apply = (text: string, ...flags: string[]) =>
  server.kubectl(["apply", "--validate=strict", "--warnings-as-errors", "--filename=-", ...flags], text);
const stored = async (kind: string) =>
  JSON.parse((await server.kubectl(["get", kind, "quorate", "--namespace=quorate", "--output=json"])).stdout);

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
  ["minReadySeconds", "minReadySecs", 'unknown field "spec.minReadySecs"'],
  ["runAsNonRoot: true", "runAsNonRoot: false", "would violate PodSecurity"],
])("kube-apiserver accepts the file, but not if %s becomes %s", async (right, wrong, message) => {
  const { code, output } = await apply(manifest.replace(right, wrong), "--dry-run=server");
  expect({ code, output }).toEqual({ code: 1, output: expect.stringContaining(message) });
});

it("the pods' arguments and files form a cluster that answers the probes and etcdctl", async () => {
  const [{ data }, { spec }, service] = await Promise.all(["configmap", "statefulset", "service"].map(stored));
  const [container] = spec.template.spec.containers;
  const ports = new Map<string, number>(
    container.ports.map(({ name, containerPort }: Record<string, unknown>) => [name, containerPort]),
  );
  expect(new Map(service.spec.ports.map(({ name, port }: Record<string, unknown>) => [name, port]))).toEqual(ports);
  const mounts = Object.fromEntries(
    container.volumeMounts.map(({ name, mountPath }: Record<string, string>) => [name, mountPath]),
  );

  // Each declared port of each pod becomes a port of loopback, and each volume a folder.
  const free = await freePorts(pods.length * ports.size);
  const addressOf = (pod: number, port: number): string => {
    expect([pod >= 0, [...ports.values()]]).toEqual([true, expect.arrayContaining([port])]);
    return `127.0.0.1:${free[pod * ports.size + [...ports.values()].indexOf(port)]}`;
  };
  const certificates = join(folder, mounts["certificates"]);
  expect(quorate("certs", certificates, "--cluster=quorate", "--hosts=127.0.0.1").status).toBe(0);
  mkdirSync(join(folder, mounts["replicas"]), { recursive: true });
  const replicas = pods.map((name, pod) => {
    const text = (data[`${name}.json`] as string)
      .replace(/([\w.-]+|\[::\]):(\d+)/g, (_, host, port) =>
        addressOf(host === "[::]" ? pod : hosts.indexOf(host), +port),
      )
      .replace(`"${mounts["data"]}/`, `"${join(folder, name)}/`);
    expect(text).toContain(join(folder, name));
    writeFileSync(join(folder, mounts["replicas"], `${name}.json`), text);
    const args = container.args.map((word: string) => word.replace("$(POD_NAME)", name).replace(/^\//, `${folder}/`));
    return new Running(process.execPath, [resolve("dist/cli/main.js"), ...args]);
  });

  try {
    for (const [pod, replica] of replicas.entries())
      for (const { httpGet } of [container.startupProbe, container.livenessProbe, container.readinessProbe]) {
        const url = `http://${addressOf(pod, ports.get(httpGet.port)!)}${httpGet.path}`;
        await replica.until(url, async () => (await fetch(url).catch(() => null))?.ok === true);
      }
    const env = {
      ETCDCTL_ENDPOINTS: addressOf(0, ports.get("etcd")!),
      ETCDCTL_CACERT: join(certificates, "authority.crt"),
      ETCDCTL_CERT: join(certificates, "client-client.crt"),
      ETCDCTL_KEY: join(certificates, "client-client.key"),
    };
    const status = await outputOf(await debianEtcdctl(), ["endpoint", "status", "--cluster"], { env });
    expect(status.match(/^https:\S+(?=,)/gm)).toEqual(pods.map((_, pod) => `https://${addressOf(pod, 2379)}`));
  } finally {
    await Promise.all(replicas.map((replica) => replica[Symbol.asyncDispose]()));
  }
});
