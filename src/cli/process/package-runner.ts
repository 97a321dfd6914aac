import { existsSync, readFileSync } from "node:fs";
import { outputOfProgram } from "../../tools/child-processes/start-program.ts";

/** The package runner (npm, npx, …) that started this process. It may exit without forwarding a signal. */
export interface PackageRunner {
  readonly pid: number;
  readonly isGone: () => boolean;
}

interface ProcessEntry {
  readonly parent: number;
  readonly command: string;
}

/** Processes between this one and npm: a shell, sometimes one more. */
const levelsMax = 4;
const hasProc = existsSync("/proc/self/stat");

const shell = /^\S*\b(?:ba|da|z|k|a)?sh\s/;
const runner = /^(?:\S*node\s+)?(?:\S*\/)?(?:npm|npx|pnpm|pnpx|yarn)(?:-cli)?(?:\.[cm]?js)?(?:\s|$)/;

/** Whether a command line is that of a package runner. */
export const isPackageRunner = (command: string): boolean => runner.test(command);

/** A running process; null if it does not exist or is a zombie. */
const entryOf = (pid: number): ProcessEntry | null => {
  if (!hasProc) {
    const line = outputOfProgram("ps", ["-o", "ppid=,args=", "-p", String(pid)]);
    const [, parent, command = ""] = /^\s*(\d+)\s+(.*)/.exec(line) ?? [];
    return parent === undefined ? null : { parent: Number(parent), command };
  }
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // The program name is in parentheses and may contain anything.
    const [state = "", parent] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    if ("ZX".includes(state)) return null;
    return { parent: Number(parent), command: readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ") };
  } catch {
    return null;
  }
};

const isAlive = (pid: number): boolean => {
  if (hasProc) return entryOf(pid) !== null;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
};

const findRunner = (): PackageRunner | null => {
  // Package runners set this variable.
  if (process.env["npm_execpath"] === undefined || process.platform === "win32") return null;
  let pid = process.ppid;
  for (let level = 0; level < levelsMax && pid > 1; level++) {
    const entry = entryOf(pid);
    if (entry === null) return null;
    const found = pid;
    if (isPackageRunner(entry.command)) return { pid, isGone: () => !isAlive(found) };
    if (!shell.test(entry.command)) return null;
    pid = entry.parent;
  }
  return null;
};

let known: PackageRunner | null | undefined;

/**
 * The package runner that started this process through a shell; null if there is none. Call it early: the first call
 * searches for the runner, which cannot be found once it has exited.
 */
export const packageRunner = (): PackageRunner | null => {
  if (known === undefined) known = findRunner();
  return known;
};
