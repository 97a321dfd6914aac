import { spawn, spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { keysEnd, pageKeys, rangeKeys, valueBytes, type Workload } from "./workload.ts";

const program = resolve(".cache", "etcd-driver");

/** A task for the Go program in bench/etcd-driver. */
export type Task =
  | ({ readonly kind: "load" } & Workload)
  | { readonly kind: "fill"; readonly keys: number; readonly outstanding: number; readonly valueBytes: number }
  | { readonly kind: "watch"; readonly watches: number }
  | { readonly kind: "leader" }
  | { readonly kind: "failover"; readonly leaderPid: number };

/** Compiles the driver. Go's build cache skips the work if it is up to date. */
export const buildDriver = (): void => {
  const args = ["build", "-buildvcs=false", "-o", program];
  if (spawnSync("go", args, { cwd: resolve("bench", "etcd-driver"), stdio: "inherit" }).status !== 0)
    throw new Error("bench/etcd-driver cannot be built: install Go 1.26, or leave etcd out with --only quorate");
};

export const drive = async <Result>(
  endpoints: readonly string[],
  task: Task,
  onConnected?: (pid: number) => void,
): Promise<Result> => {
  const { stdout, pid } = spawn(
    program,
    [JSON.stringify({ valueBytes, rangeKeys, pageKeys, keysEnd, ...task, endpoints })],
    {
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  for await (const line of createInterface(stdout)) {
    if (line !== "connected") return JSON.parse(line) as Result;
    onConnected?.(pid!);
  }
  throw new Error(`the task "${task.kind}" failed on etcd: see the error above`);
};
