import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { scratchFolder } from "../e2e/cli/command.ts";
import { run } from "../judges/run.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** The check requires that the program exists, and this machine may have Node elsewhere. */
const unit = readFileSync("deploy/quorate.service", "utf8").replace("/usr/bin/node", process.execPath);

const verify = (text: string) => {
  writeFileSync(join(folder, "quorate.service"), text);
  return run("systemd-analyze", ["verify", join(folder, "quorate.service")]);
};

it("systemd-analyze accepts the unit without a warning", async () => {
  expect(await verify(unit)).toMatchObject({ code: 0, output: "" });
});

it("systemd-analyze reports a misspelt setting", async () => {
  expect((await verify(unit.replace("RestartSec", "RestartSecs"))).output).toContain("RestartSecs");
});
