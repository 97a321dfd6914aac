import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { command, quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "../service/local-replicas.ts";

let local: LocalReplicas;

beforeAll(async () => {
  local = await LocalReplicas.start({ replicas: 1, open: false });
});
afterAll(() => local[Symbol.asyncDispose]());

const run = (line: string) => quorateHere([...line.split(" "), "--data", local.cluster.directory]);

/** Runs subcommands of `auth` that must succeed, and returns the output of the last one. */
const auth = async (...lines: readonly string[]): Promise<string> => {
  let output = "";
  for (const line of lines) {
    const { status, stdout, stderr } = await run(`auth ${line}`);
    expect(status, `${line}: ${stderr}`).toBe(0);
    output = stdout;
  }
  return output;
};

it("a user loses a role that is revoked or deleted, and a deleted user is no longer listed", async () => {
  await auth("user add ann --no-password", "role add a", "role add b", "user grant ann a", "user grant ann b");
  expect(await auth("user get ann")).toBe("a\nb\n");
  expect(await auth("user revoke ann a", "user get ann")).toBe("b\n");
  expect(await auth("role delete b", "user get ann")).toBe("");
  expect(await auth("user list")).toContain("ann");
  expect(await auth("user delete ann", "user list")).not.toContain("ann");
  expect((await run("auth user delete ann")).status).toBe(64);
});

it("a revoked certificate is listed until it is reinstated", async () => {
  expect(await auth("cert revoke 1a2b", "cert list")).toMatch(/^1a2b\n$/i);
  expect(await auth("cert reinstate 1a2b", "cert list")).toBe("");
});

it("only root disables access control, with its password in a file, and then every client may write", async () => {
  const file = join(local.cluster.directory, "password");
  writeFileSync(file, "secret\n");
  const args = [command, "auth", "user", "add", "root", "--data", local.cluster.directory];
  // A new password comes only from the standard input.
  expect(await new Promise((resolve) => execFile(process.execPath, args, resolve).stdin!.end("secret\n"))).toBeNull();
  await auth("user grant root root", "enable");
  for (const line of ["kv put a 1", "auth disable"]) expect((await run(line)).status, line).toBe(64);
  expect(await auth(`disable --user root --password-file ${file}`, "status")).toBe("access control is disabled\n");
  expect((await run("kv put a 1")).status).toBe(0);
});
