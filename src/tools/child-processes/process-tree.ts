import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { assert } from "../../model/index.ts";
import { type RunningProcess, runningProcesses } from "./process-table.ts";
import { outputOfProgram } from "./start-program.ts";

/** Time from SIGTERM to SIGKILL. */
const graceMs = 5_000;
const pollMs = 100;
/**
 * How often SIGKILL is sent. It is repeated for processes that were started meanwhile, but not forever, since it can't
 * end processes of other users.
 */
const killsMax = 10;

const send = (pid: number, signal: NodeJS.Signals | 0): boolean => {
  try {
    return process.kill(pid, signal);
  } catch {
    // It has ended, or belongs to another user.
    return false;
  }
};

/** Ends a process and its descendants on Windows, which has no process groups. */
export const killOnWindows = (pid: number): void => {
  const taskkill = join(process.env["SystemRoot"] ?? "C:\\Windows", "System32", "taskkill.exe");
  outputOfProgram(taskkill, ["/pid", `${pid}`, "/t", "/f"]);
};

/**
 * A command and every process that it started. A process group is not enough: Node can give a command its own group
 * only in a new session, which has no terminal, and programs such as `timeout` leave their group. So the tree also
 * includes all descendants, and orphans that have inherited a marker in their environment.
 */
export class ProcessTree {
  readonly #root: number | null;
  readonly #marker: string;
  /** Processes that were found last time. They stay in the tree when their parent ends. */
  #known: ReadonlySet<number>;

  constructor(root: number | null, marker: string) {
    assert((root === null || root > 1) && marker !== "", "a process tree never includes all processes");
    this.#root = root;
    this.#marker = marker;
    this.#known = new Set(root === null ? [] : [root]);
  }

  /** Sends a signal once to each process. Returns whether there was any. */
  signal(signal: NodeJS.Signals | 0): boolean {
    const all = runningProcesses(this.#marker);
    const members = this.#membersAmong(all);
    if (this.#root !== null) {
      const hasGroup = send(-this.#root, signal);
      if (all.length === 0) return hasGroup || send(this.#root, signal);
    }
    for (const { pid, group } of members) if (group !== this.#root) send(pid, signal);
    return members.length > 0;
  }

  /** Sends SIGTERM, waits until no process is left, and sends SIGKILL if that takes too long. */
  async terminate(): Promise<void> {
    if (process.platform === "win32" && this.#root !== null) return killOnWindows(this.#root);
    this.signal("SIGTERM");
    // A suspended process could not clean up.
    this.signal("SIGCONT");
    await this.grace();
    await this.kill();
  }

  /** Sends SIGKILL until no process is left. */
  async kill(): Promise<void> {
    for (let kills = 0; kills < killsMax && this.signal("SIGKILL"); kills++) await sleep(pollMs);
  }

  /** Waits until all processes have ended, their time to clean up is over, or `cancel` is aborted. */
  async grace(cancel?: AbortSignal): Promise<void> {
    const dueMs = performance.now() + graceMs;
    while (performance.now() < dueMs && cancel?.aborted !== true && this.signal(0)) await sleep(pollMs);
  }

  /**
   * The processes of the tree, parents first. Signals must go in this order, because a shell that saw its child end
   * would start its next command.
   */
  #membersAmong(all: readonly RunningProcess[]): readonly RunningProcess[] {
    const found = all.filter(({ pid, group, isMarked }) => isMarked || group === this.#root || this.#known.has(pid));
    const pids = new Set(found.map(({ pid }) => pid));
    const members = new Set(found.filter(({ parent }) => !pids.has(parent)));
    for (const { pid } of members) for (const other of all) if (other.parent === pid) members.add(other);
    this.#known = new Set([...members].map(({ pid }) => pid));
    return [...members];
  }
}
