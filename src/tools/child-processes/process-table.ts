import { existsSync, readdirSync, readFileSync } from "node:fs";
import { outputOfProgram } from "./start-program.ts";

/** A process that has not ended. */
export interface RunningProcess {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** Its environment has the marker that was asked for. */
  readonly isMarked: boolean;
}

/** Empty if the process has just ended, or belongs to another user. */
const procFile = (pid: string, name: string): string => {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "latin1");
  } catch {
    return "";
  }
};

/** Lines of pid, state, parent, group and environment. */
const linesOfProc = (): readonly string[] =>
  readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      const stat = procFile(pid, "stat");
      // The program name is in parentheses and may contain anything.
      return `${pid} ${stat.slice(stat.lastIndexOf(")") + 2)} ${procFile(pid, "environ")}`;
    });

const linesOfPs = (): readonly string[] => {
  const columns = ["pid", "stat", "ppid", "pgid", "args"].flatMap((name) => ["-o", `${name}=`]);
  const environment = process.platform === "darwin" ? "-E" : "-e";
  return outputOfProgram("ps", ["-Aww", environment, ...columns]).split("\n");
};

const lines = (): readonly string[] => {
  // A `ps` on Windows, such as Git's, has other options and other process ids.
  if (process.platform === "win32") return [];
  return existsSync("/proc/self/stat") ? linesOfProc() : linesOfPs();
};

/** The processes of this machine, without zombies. Empty if the system doesn't list them. */
export const runningProcesses = (marker: string): readonly RunningProcess[] =>
  lines().flatMap((line) => {
    const [, pid, parent, group] = /^\s*(\d+)\s+[^ZX\s]\S*\s+(\d+)\s+(\d+)\s/.exec(line) ?? [];
    if (pid === undefined) return [];
    return { pid: Number(pid), parent: Number(parent), group: Number(group), isMarked: line.includes(`${marker}=`) };
  });
