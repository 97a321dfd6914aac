import type { ChildProcess } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { NodeId } from "../../../model/index.ts";
import { errorText } from "../../../service/host/error-text.ts";
import { etcdReplicaNodeOptions, readReplicaConfiguration, replicaNodeOptions } from "../../../service/server/index.ts";
import { startProgram } from "../../../tools/child-processes/start-program.ts";
import { permanentExitCodes } from "../../../tools/errors/exit-code.ts";
import { builtFile } from "../../../tools/package/built-files.ts";

/** Starts the built command directly: bin/quorate.mjs would check again whether a clone is built. */
const command = fileURLToPath(builtFile("cli/main.js"));
const killAfterMs = 10_000;
/**
 * The delay before a restart. It doubles up to `restartMsMax`, and is reset once the replica has run for longer than
 * that.
 */
const restartMs = 500;
const restartMsMax = 30_000;

/** Whether a replica that has exited is restarted, can be restarted by hand, or would fail again in the same way. */
export type Restart = "automatic" | "manual" | "useless";

/** Receives the events of replica processes. */
export interface ReplicaProcessListener {
  /** A line of output. */
  readonly onLine: (id: NodeId, line: string) => void;
  /** A replica exited unexpectedly. */
  readonly onEnd: (id: NodeId, how: string, restart: Restart) => void;
}

const nodeOptionsFor = (file: string): readonly string[] => {
  try {
    return readReplicaConfiguration(file).etcd === undefined ? replicaNodeOptions : etcdReplicaNodeOptions;
  } catch {
    // The replica itself reports what is wrong with its file.
    return replicaNodeOptions;
  }
};

/** Runs the replicas of a local cluster as child processes. */
export class ReplicaProcesses {
  readonly #files: ReadonlyMap<NodeId, string>;
  readonly #restarts: boolean;
  readonly #listener: ReplicaProcessListener;
  readonly #children = new Map<NodeId, ChildProcess>();
  readonly #timers = new Set<NodeJS.Timeout>();
  readonly #pauses = new Map<NodeId, number>();
  #stopping = false;
  #permanentExitCode: number | undefined;

  constructor(files: ReadonlyMap<NodeId, string>, restarts: boolean, listener: ReplicaProcessListener) {
    this.#files = files;
    this.#restarts = restarts;
    this.#listener = listener;
  }

  start(): void {
    for (const id of this.#files.keys()) this.#start(id);
  }

  /** Number of running replicas. */
  get running(): number {
    return this.#children.size;
  }

  /** The exit code of the first replica that has failed in a way that no restart mends. */
  get permanentExitCode(): number | undefined {
    return this.#permanentExitCode;
  }

  /** Process ids of the running replicas. */
  get pids(): ReadonlyMap<NodeId, number> {
    return new Map([...this.#children].flatMap(([id, { pid }]) => (pid === undefined ? [] : [[id, pid]])));
  }

  /** Stops all replicas and waits until they have exited. A replica that does not stop in time is killed. */
  async stop(): Promise<void> {
    this.#stopping = true;
    for (const timer of this.#timers) clearTimeout(timer);
    const children = [...this.#children.values()];
    const ends = children.map((child) => new Promise((resolve) => child.once("exit", resolve)));
    for (const child of children) child.kill("SIGTERM");
    const hard = setTimeout(() => {
      for (const child of children) child.kill("SIGKILL");
    }, killAfterMs);
    await Promise.all(ends);
    clearTimeout(hard);
  }

  #start(id: NodeId): void {
    // Detached into its own process group, since Ctrl-C must reach only this process, which then stops the replicas
    // cleanly. The pipe to standard input closes when this process dies, even by SIGKILL, and then the replica stops
    // too.
    const args = [command, "serve", "--stop-on-stdin-end", "--omit-routine-lines", "--config", this.#files.get(id)!];
    const child = startProgram(
      process.execPath,
      [...nodeOptionsFor(this.#files.get(id)!), ...args],
      { stdio: "pipe", detached: true },
      (error) => this.#ended(id, `could not be started: ${errorText(error)}`, null),
    );
    if (child === undefined) return;
    child.stdin!.on("error", () => undefined);
    const startedAtMs = performance.now();
    this.#children.set(id, child);
    for (const stream of [child.stdout!, child.stderr!]) {
      let rest = "";
      stream.setEncoding("utf8").on("data", (text: string) => {
        const lines = (rest + text).split("\n");
        rest = lines.pop()!;
        for (const line of lines) this.#listener.onLine(id, line);
      });
    }
    child.once("exit", (code, signal) => {
      if (performance.now() - startedAtMs > restartMsMax) this.#pauses.delete(id);
      this.#ended(id, signal === null ? `exited with code ${code}` : `was killed by ${signal}`, code);
    });
  }

  #ended(id: NodeId, how: string, code: number | null): void {
    this.#children.delete(id);
    if (this.#stopping) return;
    if (code !== null && permanentExitCodes.includes(code)) {
      this.#permanentExitCode ??= code;
      this.#listener.onEnd(id, how, "useless");
      return;
    }
    this.#listener.onEnd(id, how, this.#restarts ? "automatic" : "manual");
    if (!this.#restarts) return;
    const pauseMs = this.#pauses.get(id) ?? restartMs;
    this.#pauses.set(id, Math.min(2 * pauseMs, restartMsMax));
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#start(id);
    }, pauseMs);
    this.#timers.add(timer);
  }
}
