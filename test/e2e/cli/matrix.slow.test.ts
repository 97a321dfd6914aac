import { expect, it } from "vitest";
import { quorateHere } from "./command.ts";

it("quorate matrix shows the stored run of an expected violation, and never says holds outside the claim", async () => {
  const ids = ["broadcast/gossip-lazy", "transactions/snapshot-isolation"];
  const { status, stdout } = await quorateHere(["matrix", ...ids, "--no-cache"]);
  expect(status).toBe(0);
  expect(stdout).toMatch(/--timing unknown-bound +violated .*\n +With boundFactorMax=500\./);
  expect(stdout).toMatch(/--nodes crash-recovery +not refuted .*\n +No claim\. Only clients may crash/);
  expect(stdout).toContain("Never faulty: ");
  expect(stdout.match(/^.* holds .*$/gm)).toEqual(Array(2).fill(expect.stringContaining("claimed model")));
});
