import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { fileURLToPath } from "node:url";
import { builtFile } from "../package/built-files.ts";
import { ProcessTree } from "./process-tree.ts";
import { startedProgram } from "./start-program.ts";

/**
 * Ensures that no process with the supervisor's marker outlives the current process. Disposing the supervisor kills
 * them, and a watchdog kills them if the current process dies first.
 */
export class Supervisor implements AsyncDisposable {
  /**
   * The name of an environment variable. It is unique, so that a process under two supervisors can carry both markers.
   */
  readonly marker: string;
  readonly #watchdog: ChildProcess;

  private constructor(marker: string, watchdog: ChildProcess) {
    this.marker = marker;
    this.#watchdog = watchdog;
  }

  static async start(): Promise<Supervisor> {
    const marker = `QUORATE_RUN_${randomBytes(8).toString("hex")}`;
    const program = fileURLToPath(builtFile("tools/child-processes/watchdog.js"));
    const watchdog = await startedProgram(process.execPath, [program, marker], {
      stdio: ["pipe", "ignore", "ignore"],
      detached: true,
      windowsHide: true,
      env: { ...process.env, NODE_OPTIONS: "" },
    });
    // A watchdog that was killed must not end this process with EPIPE.
    watchdog.stdin!.on("error", () => undefined);
    return new Supervisor(marker, watchdog);
  }

  /**
   * Tells the watchdog the process from which all others descend. The watchdog can then also find descendants that have
   * removed the marker from their environment.
   */
  watch(pid: number): void {
    this.#watchdog.stdin!.write(`${pid}`);
  }

  /** Ends the watchdog, and leaves the processes running. */
  release(): void {
    this.#watchdog.kill("SIGKILL");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await new ProcessTree(null, this.marker).kill();
    this.release();
  }
}
