import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { assert } from "../../model/index.ts";
import { endText, SupervisedProcess } from "../child-processes/supervised-process.ts";
import { CliError } from "../errors/cli-error.ts";
import { exitUnavailable } from "../errors/exit-code.ts";
import { builtFile } from "../package/built-files.ts";
import { escapeControls } from "../reports/text/terminal-text.ts";
import { FrameWriter, frameBytesMax, readFrames } from "./frame-socket.ts";
import type { Command, Greeting, Invitation, Job, Report } from "./relay-protocol.ts";

const greetingBytesMax = 256;
const startMsMax = 120_000;
const stopMsMax = 2_000;
/** Lines that the processes may print, as for debugging, before the rest is left out. */
const printedLinesMax = 1_000;
const printedLengthMax = 1_000;

/** A process that has loaded the scenario, as the relay sees it. */
export class RemoteProcess {
  readonly child: SupervisedProcess;
  /**
   * Resolves after the process has ended and its last report was passed on. The value says how it ended, as the rest of
   * a sentence about the process.
   */
  readonly ended: Promise<string>;
  onReport: (report: Report) => void = () => undefined;
  hasEnded = false;
  #commands: FrameWriter<Command> | undefined;
  #reportsClosed: Promise<unknown> | undefined;

  constructor(child: SupervisedProcess) {
    this.child = child;
    this.ended = child.ended.then(async (end) => {
      await this.#reportsClosed;
      this.hasEnded = true;
      const last = child.lastLines("stderr").slice(-3).join(" / ");
      return last === "" ? endText(end) : `${endText(end)}, after printing: ${last}`;
    });
  }

  get isConnected(): boolean {
    return this.#commands !== undefined && this.#reportsClosed !== undefined;
  }

  attach(socket: Socket, carries: Greeting["carries"]): void {
    if (carries === "commands") this.#commands = new FrameWriter(socket);
    else this.#reportsClosed = new Promise((resolve) => socket.once("close", resolve));
  }

  /** Commands leave together at the next `flush`. */
  send(command: Command): void {
    this.#commands!.add(command);
  }

  flush(): void {
    void this.#commands!.flush();
  }
}

/**
 * Starts processes ahead of their use, because loading takes longer than most outages of a scenario. A process that
 * survives a run serves the next.
 */
export class ProcessPool {
  readonly #server: Server;
  readonly #marker: string;
  readonly #job: Job;
  readonly #byToken = new Map<string, RemoteProcess>();
  readonly #sockets = new Set<Socket>();
  #idle: RemoteProcess[] = [];
  #printedLines = 0;

  private constructor(marker: string, job: Job) {
    this.#marker = marker;
    this.#job = job;
    this.#server = createServer((socket) => this.#accept(socket));
  }

  static async open(marker: string, job: Job): Promise<ProcessPool> {
    const pool = new ProcessPool(marker, job);
    await once(pool.#server.listen(0, "127.0.0.1"), "listening");
    return pool;
  }

  /** Waits until this many processes are idle, or until `isCancelled`. */
  async reserve(count: number, isCancelled: () => boolean): Promise<void> {
    this.#idle = this.#idle.filter(({ hasEnded }) => !hasEnded);
    while (this.#idle.length < count) this.#idle.push(this.#launch());
    const endMs = performance.now() + startMsMax;
    while (!this.#idle.every(({ isConnected }) => isConnected) && !isCancelled()) {
      const failed = this.#idle.find(({ hasEnded }) => hasEnded);
      if (failed !== undefined) throw new CliError(exitUnavailable, `a process ${await failed.ended}`);
      if (performance.now() > endMs)
        throw new CliError(
          exitUnavailable,
          `the processes did not start within ${startMsMax / 1_000} s. Try again when the machine is less busy.`,
        );
      await sleep(10);
    }
  }

  take(): RemoteProcess {
    const remote = this.#idle.shift();
    assert(remote !== undefined, "a process was reserved for each start");
    return remote;
  }

  /**
   * Stops the node that a process runs, so that the process can be reused. A process that does not confirm the stop is
   * killed.
   */
  async giveBack(remote: RemoteProcess): Promise<void> {
    const stopped = new Promise<boolean>((resolve) => {
      remote.onReport = ({ kind }) => {
        if (kind === "death" || kind === "stopped") resolve(kind === "stopped");
      };
      void remote.ended.then(() => resolve(false));
    });
    remote.child.signal("SIGCONT");
    remote.send({ kind: "stop" });
    remote.flush();
    if (await Promise.race([stopped, sleep(stopMsMax, false, { ref: false })])) this.#idle.push(remote);
    else remote.child.signal("SIGKILL");
  }

  async close(): Promise<void> {
    const all = [...this.#byToken.values()];
    for (const { child } of all) child.signal("SIGKILL");
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
    await Promise.all(all.map(({ ended }) => ended));
  }

  #launch(): RemoteProcess {
    const child = new SupervisedProcess({
      marker: this.#marker,
      command: process.execPath,
      // Threads that help the compiler and the collector would compete with the other processes for the cores.
      args: ["--no-warnings", "--single-threaded-gc", fileURLToPath(builtFile(programPath))],
      onLine: (_stream, line) => {
        if (remote.isConnected) this.#print(line);
      },
    });
    const remote: RemoteProcess = new RemoteProcess(child);
    const { port } = this.#server.address() as AddressInfo;
    const invitation: Invitation = { job: this.#job, port, token: randomUUID() };
    this.#byToken.set(invitation.token, remote);
    void remote.ended.then(() => this.#byToken.delete(invitation.token));
    child.write(`${JSON.stringify(invitation)}\n`);
    return remote;
  }

  #print(line: string): void {
    this.#printedLines++;
    if (this.#printedLines <= printedLinesMax)
      process.stderr.write(`${escapeControls(line.slice(0, printedLengthMax))}\n`);
    else if (this.#printedLines === printedLinesMax + 1)
      process.stderr.write("quorate: further output of the processes is not shown.\n");
  }

  #accept(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on("error", () => undefined).on("close", () => this.#sockets.delete(socket));
    let remote: RemoteProcess | undefined;
    const splitter = readFrames(socket, greetingBytesMax, (value) => {
      if (remote !== undefined) return remote.onReport(value as Report);
      const greeting = value as Greeting | null;
      remote = this.#byToken.get(greeting?.token ?? "");
      if (remote === undefined) return void socket.destroy();
      splitter.frameBytesMax = frameBytesMax;
      remote.attach(socket, greeting!.carries);
    });
  }
}

const programPath = "cli/workers/process-main.js";
