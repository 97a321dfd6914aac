import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { quorateHere } from "../e2e/cli/command.ts";

const file = fileURLToPath(new URL("disk-faults/systems.mjs", import.meta.url));

const run = async (name: string) => {
  const args = ["run", `${file}#${name}`, "--runs", "200", "--workers", "1", "--shrink-steps", "1"];
  const { status, stdout, stderr } = await quorateHere(args);
  return { status, text: (stdout + stderr).replace(/\s+/g, " ") };
};

it.each([
  ["a crash loses a file that is written in place", "inPlaceCrashes", "the document is lost"],
  ["a power loss loses a file that is renamed without a sync", "renamingPowerLosses", "the document is lost"],
  ["a full disk writes a part, and then gives ENOSPC", "fullDisks", "saving fails with ENOSPC after (4096|8192) bytes"],
  ["the story shows a short write", "fullDisks", "short write to"],
  ["two large appends with promises mix", "largeAppends", "the records are mixed"],
  ["a crash cuts a large write", "cutWrites", "a record is cut"],
  ["a damaged disk changes a synced file", "damagedDisks", "the document is lost"],
  ["a descriptor limit gives EMFILE", "descriptorLimits", "saving fails with EMFILE"],
])("%s", async (_, name, finding) => {
  expect(await run(name)).toEqual({ status: 1, text: expect.stringMatching(finding) });
});

it.each([
  ["a crash doesn't lose a file that is renamed without a sync", "renamingCrashes"],
  ["two large appends don't mix if each is one system call", "largeSingleWrites"],
  ["a file that is synced, renamed and synced by name survives all but damage", "syncing"],
])("%s", async (_, name) => {
  const { status, text } = await run(name);
  expect(status, text).toBe(0);
});

it("a replay string of 0.5.0, whose fault is not swept, shows its violation with --anyway", async () => {
  const replay =
    "q1:AcqYZmlsZTo4YTg5ODhkN2U1N2Etbm9kZTIwjDY4NmYxYmFkMGU4MohyZWxpYWJsZY5jcmFzaC1yZWNvdmVyeZZldmVudHVhbGx5LXN5bmNocm9ub3Vz4IRzZWVkwkIMAYdzZXR0aW5nyUBAQEFAQEJAQIR0ZXN0AAP18X";
  const { status, stdout } = await quorateHere(["replay", replay, `${file}#fullDisks`, "--anyway"]);
  expect([status, stdout]).toEqual([1, expect.stringContaining("its disk is full")]);
});
