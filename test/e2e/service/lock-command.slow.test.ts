import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import type { KeyValueClient } from "quorate/client";
import { type TestCluster, testCluster } from "quorate/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { command, quorateHere, startQuorate } from "../cli/command.ts";

let cluster: TestCluster<KeyValueClient>;
let folder: string;

/**
 * A script whose SIGTERM handler starts a child, which must not be signalled too. It prints quorate's pid when ready.
 */
const worker = `trap 'sleep 0.3 && echo cleaned | tee "$1.done"; exit' TERM
echo "ready $HOLDER $$"
for n in $(seq 2000); do sleep 0.1; done`;

beforeAll(async () => {
  cluster = await testCluster();
  folder = dirname(cluster.file);
  writeFileSync(join(folder, "worker.sh"), worker);
});
afterAll(() => cluster.close());

/** Runs a program in the background of a new terminal, as a shell with job control does. */
const onTerminal = (argv: readonly string[]): ChildProcess => {
  const line = `set -m; echo | ${argv.map((word) => `'${word}'`).join(" ")} & read end`;
  return spawn("script", ["-qc", line, "/dev/null"], { cwd: folder, env: { ...process.env, SHELL: "/bin/sh" } });
};
const withoutTerminal = ([file, ...args]: readonly string[]): ChildProcess =>
  spawn(file!, args, { cwd: folder, detached: true });

/** Starts a script under the named lock, and waits until it prints "ready". */
const holding = async (name: string, script: string, start = withoutTerminal, kind = "lock") => {
  const options = ["--ttl", "600", "--cluster", cluster.file];
  const child = start([
    process.execPath,
    command,
    kind,
    name,
    ...options,
    "--",
    "sh",
    "-c",
    `export HOLDER=$PPID; ${script}`,
  ]);
  const [, holder, worker] = /ready (\d+) (\d+)/.exec(String(await once(child.stdout!, "data")))!;
  // The output ends only when every process that inherited it has ended.
  return { child, holder: Number(holder), worker: Number(worker), output: text(child.stdout!) };
};

/** What the worker had done when the next holder got the lock. */
const doneAtHandover = async (name: string): Promise<string> => {
  await using _next = await cluster.client.lock(name);
  return readFileSync(join(folder, `${name}.done`), "utf8");
};

describe.concurrent("the command under a lock", () => {
  it.each(["SIGTERM", "SIGQUIT", "SIGUSR2"])(
    "the command's children can clean up before the lock is released, on %s",
    async (signal) => {
      const { holder, output } = await holding(signal, `sh worker.sh ${signal}; echo next step`);
      process.kill(holder, signal);
      expect(await doneAtHandover(signal)).toBe("cleaned\n");
      expect(await output).toBe("cleaned\n");
    },
  );

  it.each(["lock", "elect"])(
    "quorate %s leaves no child running if the command exits just before the signal arrives",
    async (kind) => {
      // `kill -0` succeeds until quorate has collected the exit code.
      const interrupt = "(while kill -0 $$; do sleep 0.01; done; kill -INT $HOLDER)";
      const script = `(echo ready $HOLDER 0; sleep 20; echo survived) & read go; ${interrupt} & exit 1`;
      const { child, output } = await holding(`exit-${kind}`, script, withoutTerminal, kind);
      child.stdin!.end("\n");
      expect(await output).toBe("");
    },
  );

  it("the command's background processes keep running if it exits without a signal", async () => {
    const script = "(echo ready $HOLDER 0; while kill -0 $HOLDER; do sleep 0.1; done; echo survived) & exit 1";
    const { output } = await holding("background", script);
    expect(await output).toBe("survived\n");
  });

  it("the command is stopped when the process group of quorate is killed", async () => {
    const { holder, output } = await holding("killed", "sh worker.sh killed; echo next step", withoutTerminal, "elect");
    process.kill(-holder, "SIGKILL");
    expect(await output).toBe("cleaned\n");
  });

  it("the watchdog stops the command even if it never received the command's process id", async () => {
    const marker = `QUORATE_RUN_${randomUUID().replaceAll("-", "")}`;
    const child = spawn("sleep", ["60"], { env: { ...process.env, [marker]: "1" } });
    spawn(process.execPath, [join(dirname(command), "..", "tools", "child-processes", "watchdog.js"), marker], {
      stdio: "ignore",
    });
    expect(await once(child, "exit")).toEqual([null, "SIGTERM"]);
  });

  it("a child that has its own session and ignores SIGTERM is still ended", async () => {
    const script = `env -i setsid sh -c "trap '' TERM; echo ready $HOLDER 0; sleep 60; echo survived"; true`;
    const { holder, output } = await holding("stubborn", script);
    process.kill(holder, "SIGTERM");
    expect(await output).toBe("");
  });

  it("the command can finish the clean-up that Ctrl-C started", async () => {
    writeFileSync(join(folder, "interruptible.sh"), worker.replace("TERM", "INT"));
    const { child, holder, worker: pid } = await holding("ctrl-c", "exec sh interruptible.sh ctrl-c", onTerminal);
    for (const target of [pid, holder]) process.kill(target, "SIGINT");
    expect(await doneAtHandover("ctrl-c")).toBe("cleaned\n");
    child.stdin!.end("\n");
  });

  it("on a terminal, the command is suspended and resumed with quorate, and leaves no orphan", async ({ expect }) => {
    const { child, holder, worker } = await holding("tty", "(sh worker.sh tty >/dev/tty &); sleep 200", onTerminal);
    const isSuspended = () => [holder, worker].map((pid) => /\) [TD]/.test(readFileSync(`/proc/${pid}/stat`, "utf8")));
    process.kill(holder, "SIGTSTP");
    await expect.poll(isSuspended).toEqual([true, true]);
    process.kill(holder, "SIGCONT");
    await expect.poll(isSuspended).toEqual([false, false]);
    process.kill(holder, "SIGTERM");
    expect(await doneAtHandover("tty")).toBe("cleaned\n");
    child.stdin!.end("\n");
  });
});

describe("a command without --", () => {
  const argumentsOf = async (before: readonly string[], behind: readonly string[]) => {
    const file = join(folder, "arguments");
    const { stderr } = await quorateHere(["lock", "a", ...before, "sh", "-c", 'echo "$@" > "$0"', file, ...behind]);
    return { given: readFileSync(file, "utf8").trim(), stderr };
  };

  it.each(["--json hi", "--version --help", "--ttl 5 x", "log -- file"])(
    "without --, the command still receives its arguments %s",
    async (given) => {
      expect(await argumentsOf(["--cluster", cluster.file], given.split(" "))).toEqual({ given, stderr: "" });
    },
  );

  it("without --, trailing quorate options go to quorate, with a warning", async () => {
    expect(await argumentsOf([], ["--json", "--cluster", cluster.file, "--wait=5"])).toEqual({
      given: "--json",
      stderr: expect.stringContaining("--cluster goes to quorate"),
    });
  });
});

it("exits with 69 and the reason if the command cannot be spawned", async () => {
  const finished = await quorateHere(["lock", "a", "--cluster", cluster.file, "--", join(cluster.file, "job")]);
  expect(finished).toMatchObject({ status: 69, stderr: expect.stringContaining("cannot be started (ENOTDIR)") });
});

it.each([
  ["lock", "_locks", "holder"],
  ["elect", "_elections", "leader"],
])("quorate %s passes the standard streams, its environment and the lock to the command", async (kind, keys, first) => {
  const script = `echo "$QUORATE_TOKEN $QUORATE_LEASE $QUORATE_LOCK_KEY $OUTER"; read line; echo "read $line" >&2; kill $$`;
  const words = [kind, "streams", "--cluster", cluster.file];
  const child = spawn(process.execPath, [command, ...words, "--ttl", "700", "--", "sh", "-c", script], {
    env: { ...process.env, OUTER: "kept" },
  });
  const [stderr, exit] = [text(child.stderr), once(child, "exit")];
  const seen = String(await once(child.stdout, "data"));
  const { key, createRevision: token, lease } = (await cluster.client.list(`${keys}/streams`))[0]!;
  expect(seen).toBe(`${token} ${lease} ${Buffer.from(key)} kept\n`);
  expect((await cluster.client.leases.inspect(lease!))!.ttlMs).toBe(700_000);
  const value = `${hostname()}:${child.pid}`;
  const shown = async (flag: string) => JSON.parse((await quorateHere([...words, flag, "--json"])).stdout);
  expect(await shown("--queue")).toEqual({ [first]: { value, token, lease }, waiters: [] });
  if (kind === "elect") expect(await shown("--show")).toEqual({ leader: { value, token } });
  child.stdin.end("input\n");
  expect([await stderr, await exit]).toEqual(["read input\n", [143, null]]);
});

it("quorate lock without a command prints the lock, and holds it until Ctrl-C", async () => {
  const { child, finished } = startQuorate(["lock", "bare", "--json", "--cluster", cluster.file]);
  const printed = JSON.parse(String(await once(child.stdout!, "data")));
  const { key, createRevision: token, lease } = (await cluster.client.list("_locks/bare"))[0]!;
  expect(printed).toEqual({ token, lease, key: Buffer.from(key).toString() });
  expect((await cluster.client.leases.inspect(lease!))!.ttlMs).toBe(10_000);
  child.kill("SIGINT");
  expect((await finished).status).toBe(130);
});
