import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { freePorts } from "#internals";

export const freePort = async (): Promise<number> => (await freePorts(1))[0]!;

const ticksPerSecond = 100;

const statOf = (pid: number): readonly string[] => {
  const text = readFileSync(`/proc/${pid}/stat`, "utf8");
  return text.slice(text.lastIndexOf(")") + 2).split(" ");
};

/** The total user and system CPU time of these processes. Linux only. */
export const cpuSeconds = (pids: readonly number[]): number =>
  pids.reduce((sum, pid) => {
    const fields = statOf(pid);
    return sum + (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
  }, 0);

/** The CPU use of each process while `work` runs, in percent of a core. */
export const cpuPercents = async (pids: readonly number[], work: () => Promise<void>): Promise<readonly number[]> => {
  const [startedMs, before] = [performance.now(), pids.map((pid) => cpuSeconds([pid]))];
  await work();
  const seconds = (performance.now() - startedMs) / 1_000;
  return pids.map((pid, at) => (100 * (cpuSeconds([pid]) - before[at]!)) / seconds);
};

/** A field of a process's status, in bytes. 0 if the process has ended. */
const statusBytes = (pid: number, field: "VmRSS" | "RssAnon"): number => {
  const file = `/proc/${pid}/status`;
  const line = existsSync(file) ? new RegExp(`${field}:\\s+(\\d+) kB`).exec(readFileSync(file, "utf8")) : null;
  return Number(line?.[1] ?? 0) * 1024;
};

/** Resident memory of processes, in bytes. Linux only. */
export const residentBytes = (pids: readonly number[]): number =>
  pids.reduce((sum, pid) => sum + statusBytes(pid, "VmRSS"), 0);

/** Resident memory of a process without mapped files, which belong to the page cache. Linux only. */
export const anonymousBytes = (pid: number): number => statusBytes(pid, "RssAnon");

/** Starts a process and discards its output. */
export const start = (command: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): ChildProcess =>
  spawn(command, args, { stdio: "ignore", env });

export const terminate = (child: ChildProcess): Promise<void> => stopWith(child, "SIGTERM");

/** Sends the signal, then SIGKILL after three seconds, and waits for the exit. */
export const stopWith = (child: ChildProcess, signal: NodeJS.Signals): Promise<void> =>
  new Promise((resolve) => {
    if (child.exitCode !== null || child.signalCode !== null) return resolve();
    const hard = setTimeout(() => child.kill("SIGKILL"), 3_000);
    child.once("exit", () => {
      clearTimeout(hard);
      resolve();
    });
    child.kill(signal);
  });
