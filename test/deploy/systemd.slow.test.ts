import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { scratchFolder } from "../e2e/cli/command.ts";
import { run } from "../judges/run.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** The check requires that the program exists, and this machine may have Node elsewhere. */
const unitOf = (name: string): string =>
  readFileSync(join("deploy", name), "utf8").replace("/usr/bin/node", process.execPath);

const verify = (name: string, text: string) => {
  // A timer needs its service.
  writeFileSync(join(folder, "quorate-backup.service"), unitOf("quorate-backup.service"));
  writeFileSync(join(folder, name), text);
  return run("systemd-analyze", ["verify", join(folder, name)]);
};

it.each(["quorate.service", "quorate-backup.service", "quorate-backup.timer"])(
  "systemd-analyze accepts %s without a warning",
  async (name) => expect(await verify(name, unitOf(name))).toMatchObject({ code: 0, output: "" }),
);

it.each([
  ["quorate.service", "RestartSec", "RestartSecs"],
  ["quorate-backup.timer", "03:00:00", "25:00:00"],
])("systemd-analyze reports if in %s, %s becomes %s", async (name, right, wrong) => {
  expect((await verify(name, unitOf(name).replace(right, wrong))).output).toContain(wrong);
});
