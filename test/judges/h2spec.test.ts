import { expect, it } from "vitest";
import { EtcdCluster } from "./cluster.ts";
import { h2spec } from "./programs.ts";
import { run } from "./run.ts";

/** The cases of h2spec 2.2.1, including its strict one. */
const cases = 146;
/**
 * These two demand that a reset for an idle stream ends the connection. gRPC's C core sends such resets, even before
 * its first call, and etcd ignores them.
 */
const deliberate = ["idle: Sends a RST_STREAM frame", "Sends a RST_STREAM frame on a idle stream"];

it.each(["plain", "tls"] as const)(
  "passes h2spec, except where gRPC's clients need otherwise: %s",
  async (security) => {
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
    const failed = [...report.matchAll(/× \d+: (.*)/g)].map(([, name]) => name);
    expect(failed, report).toEqual(deliberate);
    expect(output).toContain(`${cases} tests, ${cases - failed.length} passed, 0 skipped`);
  },
);
