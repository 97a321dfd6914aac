import { afterAll, beforeAll, expect, it } from "vitest";
import { EtcdCluster } from "./cluster.ts";
import { ApiServer, type KubeEvent, type KubeObject } from "./kubernetes/api-server.ts";

// kube-apiserver on three replicas with TLS. The tests build on each other, and run in their order.

const maps = "/api/v1/namespaces/smoke/configmaps";
const names = Array.from({ length: 12 }, (_, at) => `map-${at + 10}`);

let cluster: EtcdCluster;
let server: ApiServer;
/** A list of the first 5 maps, from before any of them changed. */
let firstPage: KubeObject;
let liveWatch: AsyncGenerator<KubeEvent>;

beforeAll(async () => {
  cluster = await EtcdCluster.start("tls");
  const short = ["--event-ttl=3s", "--lease-reuse-duration-seconds=1", "--etcd-compaction-interval=6s"];
  server = await ApiServer.start(cluster, short);
});
afterAll(async () => {
  await server?.[Symbol.asyncDispose]();
  await cluster?.[Symbol.asyncDispose]();
});

const map = (name: string, value: string, resourceVersion = "") => ({
  metadata: { name, resourceVersion },
  data: { value },
});

const expectCall = async (status: number, method: string, path: string, body?: object): Promise<KubeObject> => {
  const reply = await server.call(method, path, body);
  expect(reply.status, `${method} ${path}: ${reply.text.slice(0, 300)}`).toBe(status);
  return reply.object;
};

const sinceFirstPage = (): string => `${maps}?resourceVersion=${firstPage.metadata.resourceVersion}&timeoutSeconds=60`;
const secondPage = (): string => `${maps}?limit=50&continue=${firstPage.metadata.continue}`;

it("creates objects, but none twice", async () => {
  await expectCall(201, "POST", "/api/v1/namespaces", { metadata: { name: "smoke" } });
  for (const name of names) await expectCall(201, "POST", maps, map(name, "old"));
  await expectCall(409, "POST", maps, map(names[0]!, "again"));
});

it("lists a page, and counts the remaining objects", async () => {
  firstPage = await expectCall(200, "GET", `${maps}?limit=5`);
  expect(firstPage.items.map(({ metadata }) => metadata.name)).toEqual(names.slice(0, 5));
  expect(firstPage.metadata.remainingItemCount).toBe(7);
  liveWatch = await server.watch(sinceFirstPage());
});

it("refuses an update of an outdated version", async () => {
  const { resourceVersion } = (await expectCall(200, "GET", `${maps}/map-20`)).metadata;
  await expectCall(200, "PUT", `${maps}/map-20`, map("map-20", "new", resourceVersion));
  await expectCall(409, "PUT", `${maps}/map-20`, map("map-20", "lost", resourceVersion));
});

it("lists the next page at the revision of the first", async () => {
  await expectCall(200, "DELETE", `${maps}/map-21`);
  await expectCall(201, "POST", maps, map("map-99", "new"));
  const { items } = await expectCall(200, "GET", secondPage());
  expect(items.map(({ metadata, data }) => [metadata.name, data["value"]])).toEqual(
    names.slice(5).map((name) => [name, "old"]),
  );
});

it("shows the same changes to a live watch and to a watch of the past", async () => {
  for (const watch of [liveWatch, await server.watch(sinceFirstPage())]) {
    const seen: string[] = [];
    for await (const { type, object } of watch) if (seen.push(`${type} ${object.metadata.name}`) === 3) break;
    expect(seen).toEqual(["MODIFIED map-20", "DELETED map-21", "ADDED map-99"]);
  }
});

it("serves a custom resource until its definition is deleted", async () => {
  const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const gadgets = "/apis/smoke.test/v1/gadgets";
  const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }];
  await expectCall(201, "POST", definitions, {
    metadata: { name: "gadgets.smoke.test" },
    spec: { group: "smoke.test", scope: "Cluster", names: { plural: "gadgets", kind: "Gadget" }, versions },
  });
  await server.answers(201, "POST", gadgets, {
    apiVersion: "smoke.test/v1",
    kind: "Gadget",
    metadata: { name: "one" },
  });
  expect((await server.kubectl(["get", "gadgets", "--output=name"])).output).toBe("gadget.smoke.test/one\n");
  await expectCall(200, "DELETE", `${definitions}/gadgets.smoke.test`);
  await server.answers(404, "GET", `${gadgets}/one`);
});

it("answers progress requests, so that a quiet resource is listed from the cache", async () => {
  await expectCall(200, "GET", "/api/v1/secrets");
  // If the store does not answer, or reports an old version, the list succeeds too. Only this metric shows it.
  const reads = (await server.call("GET", "/metrics")).text
    .split("\n")
    .filter((line) => /^apiserver_watch_cache_consistent_read_total\{.*resource="secrets"/.test(line));
  expect(reads).toEqual([expect.stringMatching(/fallback="false".*success="true"/)]);
});

it("stores an object of 900 kB", async () => {
  const value = "x".repeat(900_000);
  await expectCall(201, "POST", maps, map("large", value));
  expect((await expectCall(200, "GET", `${maps}/large`)).data["value"] === value).toBe(true);
});

it("deletes an event when its lease expires", async () => {
  const events = "/api/v1/namespaces/smoke/events";
  const involvedObject = { kind: "ConfigMap", namespace: "smoke", name: names[0] };
  await expectCall(201, "POST", events, { metadata: { name: "short" }, involvedObject });
  await expectCall(200, "GET", `${events}/short`);
  await server.answers(404, "GET", `${events}/short`);
});

it("refuses the next page after a compaction", () => server.answers(410, "GET", secondPage()));

it("lists in chunks with kubectl, and deletes a collection", async () => {
  const { stdout } = await server.kubectl([
    "get",
    "configmaps",
    "--namespace=smoke",
    "--chunk-size=4",
    "--output=name",
  ]);
  const remaining = ["large", ...names.slice(0, -1), "map-99"];
  expect(stdout.trim().split("\n")).toEqual(remaining.map((name) => `configmap/${name}`));
  await expectCall(200, "DELETE", maps);
  expect((await expectCall(200, "GET", maps)).items).toEqual([]);
});
