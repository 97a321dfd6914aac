import { spawn } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import { replicaNodeOptions } from "../../../src/service/server/config/replica-node-options.ts";
import { permanentExitCodes } from "../../../src/tools/errors/exit-code.ts";
import { scratchFolder } from "./command.ts";

// Tests the systemd unit and the container file of deploy/. test/deploy has the checks that need other programs.

const root = fileURLToPath(new URL("../../..", import.meta.url));
const page = readFileSync(join(root, "docs", "reference", "deployment.md"), "utf8");
const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const unit = readFileSync(join(root, "deploy", "quorate.service"), "utf8");
const container = readFileSync(join(root, "deploy", "Containerfile"), "utf8");

/** The value of a setting of the unit, or of an instruction of the container. */
const settingOf = (text: string, name: string, separator: string): string => {
  const line = text.split("\n").find((one) => one.startsWith(`${name}${separator}`));
  return line?.slice(name.length + separator.length) ?? "";
};

/** Runs a command of these files against this clone, sends SIGTERM once it serves clients, and returns its exit code. */
const runAndStop = async ([program = "", ...rest]: readonly string[]): Promise<number | null> => {
  expect(program).toMatch(/^(\/usr\/bin\/)?node$/);
  expect(rest.slice(0, replicaNodeOptions.length)).toEqual(replicaNodeOptions);
  const [script = "", ...args] = rest.slice(replicaNodeOptions.length);
  const inPackage = script.replace("/opt/quorate/node_modules/quorate/", "");
  expect(inPackage).not.toBe(script);
  const file = join(folder, "replica.json");
  const members = [{ id: 0, peer: "127.0.0.1:0", client: "127.0.0.1:0" }];
  const security = { kind: "open" };
  writeFileSync(
    file,
    JSON.stringify({ format: 1, cluster: "orders", member: 0, directory: "data", members, security }),
  );
  const words = args.map((word) => word.replace("/etc/quorate/replica.json", file));
  expect(words).toContain(file);
  const child = spawn(process.execPath, [...replicaNodeOptions, join(root, inPackage), ...words], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const ended = new Promise<number | null>((resolve) => void child.once("exit", resolve));
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    if (text.includes("serves clients")) child.kill("SIGTERM");
  });
  return ended;
};

describe("the systemd unit", () => {
  it("the systemd unit starts a replica that stops cleanly at SIGTERM", async () => {
    expect(await runAndStop(settingOf(unit, "ExecStart", "=").split(" "))).toBe(0);
  });

  it("the systemd unit restarts a replica unless its exit code indicates a permanent error", () => {
    expect(settingOf(unit, "RestartPreventExitStatus", "=").split(" ").map(Number)).toEqual(permanentExitCodes);
    expect(settingOf(unit, "Restart", "=")).toBe("on-failure");
    expect(settingOf(unit, "StartLimitIntervalSec", "=")).toBe("0");
  });

  it("the systemd unit starts at boot, after the network, in a dedicated working directory", () => {
    expect(settingOf(unit, "After", "=")).toBe("network-online.target");
    expect(settingOf(unit, "Wants", "=")).toBe("network-online.target");
    expect(settingOf(unit, "WantedBy", "=")).toBe("multi-user.target");
    expect(settingOf(unit, "WorkingDirectory", "=")).toBe("/var/lib/quorate");
  });

  it("the systemd unit matches the documented table of exit codes", () => {
    const rows = [...page.matchAll(/^\| (\d+) \| .* \| (leaves it stopped|starts it again) \|$/gm)];
    const stopped = rows.filter(([, , what]) => what === "leaves it stopped").map(([, code]) => Number(code));
    expect(stopped).toEqual([0, ...permanentExitCodes]);
    expect(rows.length).toBe(stopped.length + 1);
  });
});

describe("the container file", () => {
  it("the container starts a replica without a shell, so that SIGTERM reaches it", async () => {
    const words = ["ENTRYPOINT", "CMD"].flatMap((name) => JSON.parse(settingOf(container, name, " ")) as string[]);
    expect(await runAndStop(words)).toBe(0);
  });

  it("the container installs the package of this version", () => {
    const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    expect(container.match(/quorate-\S+\.tgz/g)).toEqual([`quorate-${version}.tgz`, `quorate-${version}.tgz`]);
  });
});
