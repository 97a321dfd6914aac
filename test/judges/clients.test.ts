import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { EtcdCluster } from "./cluster.ts";
import { concurrencyTests, etcd3Driver, python } from "./programs.ts";
import { outputOf } from "./run.ts";

// Each driver is a test suite in the language of its client, and fails by its exit code.

const drive = async (program: string, args: readonly string[], security: "tls" | "plain"): Promise<string> => {
  await using cluster = await EtcdCluster.start(security);
  return await outputOf(program, args, { env: cluster.environment });
};

it("serves Go's concurrency package", async () => {
  expect(await drive(await concurrencyTests(), ["-test.timeout=5m"], "tls")).toBe("PASS\n");
});

it("serves the npm package etcd3", async () => {
  // After a failure, leases that are still renewed would keep the process alive.
  const flags = ["--test-reporter=tap", "--test-force-exit"];
  expect(await drive(process.execPath, [...flags, await etcd3Driver()], "tls")).toMatch(/^# pass [1-9]/m);
});

it("serves the Python package aetcd, which has no TLS", async () => {
  const driver = fileURLToPath(new URL("python/aetcd_driver.py", import.meta.url));
  expect(await drive(await python(), [driver], "plain")).toMatch(/^Ran [1-9]\d* tests/m);
});
