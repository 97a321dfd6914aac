// Without TLS, etcd serves gRPC with grpc-go's own server, which tolerates more than HTTP/2's specification.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EtcdProcess } from "../e2e/etcd/etcd-process.ts";
import { EtcdCluster } from "./cluster.ts";
import { grpcioDriver, grpcJavaDriver, tonicDriver } from "./programs.ts";
import { type Command, Driver } from "./tolerance/driver.ts";
import { type Script, scripts } from "./tolerance/scripts.ts";

let etcd: EtcdProcess;
let cluster: EtcdCluster;

beforeAll(async () => {
  etcd = await EtcdProcess.start();
  cluster = await EtcdCluster.start("plain", { replicas: 1 });
});
afterAll(async () => {
  await etcd?.[Symbol.asyncDispose]();
  await cluster?.[Symbol.asyncDispose]();
});

const outcomeOf = async (command: Command, script: Script, key: string, url: string): Promise<object> => {
  await using driver = new Driver(command);
  const { host } = new URL(url);
  driver.connect(host);
  return await Promise.race([script.run(driver, Buffer.from(key), host), driver.failure]);
};

/** A library may hide a closed connection by repeating its calls, so the replica's own count matters too. */
const refusals = async (): Promise<string> => {
  const metrics = await (await fetch(`${cluster.endpoints[0]}/metrics`)).text();
  return /^quorate_clients_refused_total.*/m.exec(metrics)![0];
};

describe.each([
  ["an older grpcio", () => grpcioDriver("older")],
  ["the current grpcio", () => grpcioDriver("current")],
  ["grpc-java", grpcJavaDriver],
  ["tonic", tonicDriver],
])("%s", (client, install) => {
  it.each(Object.entries(scripts))("has the same outcome as with etcd: %s", async (name, script) => {
    const command = await install();
    const before = await refusals();
    const urls = [etcd.url, cluster.endpoints[0]!];
    const [theirs, ours] = await Promise.all(urls.map((url) => outcomeOf(command, script, `${client} ${name}`, url)));
    expect(theirs, "the outcome with etcd").toMatchObject(script.expected);
    expect(ours).toEqual(theirs);
    if (!script.mayBeRefused) expect(await refusals()).toBe(before);
  });
});
