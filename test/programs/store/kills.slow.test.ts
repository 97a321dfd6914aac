import { fileURLToPath } from "node:url";
import { assertHolds } from "quorate/testing";
import { expect, it } from "vitest";
import { quorate } from "../../e2e/cli/command.ts";
import { runsOf } from "../../support/scale.ts";

const file = new URL("kills.system.ts", import.meta.url);

it("if only processes were killed, any running majority elects a leader", () =>
  assertHolds(new URL("#kills", file), { runs: runsOf(10, 200) }));

it("after power losses, the same majority may have to wait for the third replica", () => {
  const { status, stdout } = quorate([
    "run",
    `${fileURLToPath(file)}#powerLosses`,
    "--runs",
    "30",
    "--shrink-steps",
    "1",
  ]);
  expect([status, stdout]).toEqual([1, expect.stringContaining("a running majority elects no leader")]);
});
