import { expect, it } from "vitest";
import { EtcdCluster } from "./cluster.ts";
import { h2spec } from "./programs.ts";
import { run } from "./run.ts";

/** The cases of h2spec 2.2.1, including its strict one. */
const cases = 146;

it.each(["plain", "tls"] as const)("passes every case of h2spec: %s", async (security) => {
  const program = await h2spec();
  // h2spec can neither present a certificate nor trust a CA.
  const etcd = security === "tls" ? { clientCertificates: "optional" } : {};
  const tls = security === "tls" ? ["--tls", "--insecure"] : [];
  await using cluster = await EtcdCluster.start(security, { replicas: 1, etcd });
  const { hostname, port } = new URL(cluster.endpoints[0]!);
  // The cases on flow control need a response with a body.
  const target = ["--host", hostname, "--port", port, "--path", "/version"];
  const { output } = await run(program, [...target, ...tls, "--strict", "--timeout", "5"]);
  const report = output.slice(Math.max(0, output.indexOf("Failures:")));
  expect(/^\d+ tests, .*/m.exec(output)?.[0], report).toBe(`${cases} tests, ${cases} passed, 0 skipped, 0 failed`);
});
