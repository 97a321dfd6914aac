import { Buffer } from "node:buffer";
import { stripVTControlCharacters } from "node:util";
import { activity, hashWord, type NodeId } from "../../model/index.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import type { StoryFacts } from "../../tools/trace/view/story-facts.ts";
import { storyMarks } from "../../tools/trace/view/story-facts.ts";
import { FileSystem } from "../disk/file-system.ts";
import { originals, packageFolderOf } from "../disk/originals.ts";
import type { Addresses } from "../network/addresses.ts";
import { type Network, TcpStack } from "../network/tcp-stack.ts";
import type { MachineSite, StandIn } from "../process/machine-site.ts";
import { Random } from "../process/random.ts";
import { outside, SimulatedProcess } from "../process/simulated-process.ts";
import { type Task, TaskQueue } from "../process/task-queue.ts";
import type { Exit, ProgramHost } from "../system.ts";
import type { Host } from "./hosts.ts";

/** What a machine needs of its run. */
export interface RunSite {
  readonly network: Network;
  /** The folder of the system's file, in which programs start by default. */
  readonly folder: string;
  readonly syncUsMax: number;
  /** Evaluates the program of a new process, which is current. */
  launch(process: SimulatedProcess): void;
  moment(node: NodeId, change: string | undefined): void;
  leaveOut(what: string): void;
  escape(why: string): void;
  threw(node: NodeId, error: unknown): void;
  exited(node: NodeId, exit: Exit, lifeUs: number): void;
}

export const restartUs = 1_000_000;
const outputLengthMax = 1_000_000;
/** Linux's usual limit, which Node raises as far as it may. */
export const descriptorsMaxUsual = 524_288;

const exitText = ({ code, signal }: Exit): string => (signal === null ? `exits with ${code}` : `is ended by ${signal}`);

/** One host of a run: a kernel with its disk and connections, and at most one process. */
export class Machine implements MachineSite {
  readonly host: Host;
  readonly name: string;
  readonly node: NodeId;
  readonly addresses: Addresses;
  readonly files: FileSystem;
  readonly tcp: TcpStack;
  readonly random: Random;
  readonly syncUsMax: number;
  readonly delayUsMin: number;
  readonly isTracing: boolean;
  readonly usedStandIns: Set<StandIn> = new Set();
  descriptorsMax: number = descriptorsMaxUsual;
  /** Null while no program runs. */
  process: SimulatedProcess | null = null;
  /** How the latest process ended. */
  exit: Exit | null = null;
  /** The test has stopped it, so nothing else starts it again. */
  isHeldDown = false;
  #command: Pick<ProgramHost, "args" | "env">;
  readonly #run: RunSite;
  readonly #engine: BoxEngine;
  readonly #seed: number;
  readonly #tasks = new TaskQueue();
  #pendingStart: Task | null = null;
  #starts = 0;
  /** Set while a fault ends the process, since the fault decides about the restart. */
  #faultText: string | null = null;
  #ended: SimulatedProcess[] = [];
  #output = "";
  /** The number of characters that the latest process has printed. */
  #printed = 0;
  #line = "";

  constructor(run: RunSite, node: NodeId, host: Host) {
    const { engine, addresses } = run.network;
    this.#run = run;
    this.#engine = engine;
    this.host = host;
    this.#command = host;
    this.name = host.name;
    this.node = node;
    this.addresses = addresses;
    this.syncUsMax = run.syncUsMax;
    this.delayUsMin = engine.delayUsMin;
    this.isTracing = engine.isTracing;
    this.#seed = engine.choices.below("entropy", node, 0, 2 ** 32);
    this.random = new Random(this.#seed);
    this.tcp = new TcpStack(run.network, node, this.random, this);
    this.files = this.#createDisk();
  }

  #createDisk(): FileSystem {
    const files = new FileSystem({
      node: this.node,
      originals: {
        list: (folder) => outside(() => originals.list(folder)),
        read: (path) => outside(() => originals.read(path)),
      },
      wallMs: () => Math.floor(this.#engine.clockMs(this.node, "wall")),
      overflow: () => this.escape(`${this.name} writes more than a gibibyte, which is the limit of a simulated disk`),
    });
    for (const folder of ["/tmp", "/root", this.host.disk ?? "/"]) files.provide(folder);
    for (const { folder, name, text } of this.host.files) files.provideFile(folder, name, Buffer.from(text));
    for (const folder of [this.#run.folder, ...(this.host.startup?.realFolders ?? [])])
      files.mount(packageFolderOf(folder));
    return files;
  }

  nowUs(): number {
    return this.#engine.nowUs();
  }

  wallOffsetUs(): number {
    return Math.round(this.#engine.clockMs(this.node, "wall") * 1_000) - this.nowUs();
  }

  /** Handles one event of the simulator, and all that is due afterwards. */
  step(work?: () => void): void {
    activity.beat();
    this.moment();
    // A fault may cut the power at any moment. All further work then waits until it is back.
    if (this.tcp.hasPower) work?.();
    else if (work !== undefined) this.#tasks.add(this.nowUs(), work);
    for (let task = this.#takeTask(); task !== undefined; task = this.#takeTask()) task();
    this.process?.turn();
    // Without this one, no fault could strike between a host's last reply and its next request.
    this.moment();
    this.#disposeEnded();
    this.#arm();
  }

  #takeTask(): (() => void) | undefined {
    return this.tcp.hasPower ? this.#tasks.take(this.nowUs()) : undefined;
  }

  #arm(): void {
    this.#engine.wakeAt(
      this.node,
      Math.max(this.nowUs(), Math.min(this.#tasks.nextUs, this.process?.loop.nextUs ?? Number.POSITIVE_INFINITY)),
    );
  }

  /** Schedules work of the kernel. Any machine may call it. */
  after(delayUs: number, work: () => void): Task {
    const task = this.#tasks.add(this.nowUs() + delayUs, work);
    this.#arm();
    return task;
  }

  /** Starts the program later, in place of any start that was planned. */
  startAfter(delayUs: number, changes: Pick<ProgramHost, "args" | "env"> = {}): void {
    this.cancelStart();
    this.#command = { ...this.#command, ...changes };
    this.#pendingStart = this.after(delayUs, () => this.#start());
  }

  cancelStart(): void {
    if (this.#pendingStart !== null) this.#pendingStart.work = null;
    this.#pendingStart = null;
  }

  get starts(): number {
    return this.#starts;
  }

  get isStarting(): boolean {
    return this.#pendingStart !== null;
  }

  /** How long the process has run, or 0 without one. */
  get lifeUs(): number {
    return this.process === null ? 0 : this.nowUs() - this.process.startedAtUs;
  }

  /** Its program has ended, and only the test can start it again. */
  get hasFinished(): boolean {
    return this.process === null && this.#starts > 0 && !this.isStarting;
  }

  #start(): void {
    const { args = [], env = {} } = this.#command;
    const pid = 100 + this.#starts;
    const seed = hashWord(this.#seed, this.#starts);
    this.#starts++;
    this.#printed = 0;
    if (this.#starts > 1) this.#engine.record("recover", this.node, "starts again");
    const { run: file, startup, standIns } = this.host;
    const folder = startup?.folder ?? this.#run.folder;
    const process = new SimulatedProcess(this, { file, args, env, folder, startup, standIns, pid, seed });
    this.#pendingStart = null;
    this.process = process;
    this.exit = null;
    process.run(() => this.#run.launch(process));
  }

  exited(exit: Exit): void {
    const { restart = "on-failure" } = this.host;
    if (this.#line !== "") this.print("\n");
    const { lifeUs } = this;
    this.#ended.push(this.process!);
    this.process = null;
    this.exit = exit;
    this.tcp.closeAll();
    const facts = exit.code === null ? undefined : { exitCode: exit.code };
    this.#engine.record("crash", this.node, this.#faultText ?? exitText(exit), facts);
    const restarts = restart === "always" || (restart === "on-failure" && exit.code !== 0);
    if (restarts && this.#faultText === null && !this.isHeldDown) this.startAfter(restartUs);
    this.#run.exited(this.node, exit, lifeUs);
  }

  /** Ends the process by a fault, and starts it again after `downUs`. A program that has finished stays down. */
  kill(text: string, downUs: number): void {
    if (this.process === null) return void this.#engine.record("fault", this.node, text);
    this.#faultText = text;
    this.process.end({ code: null, signal: "SIGKILL" });
    this.#faultText = null;
    if (!this.isHeldDown) this.startAfter(downUs);
  }

  losePower(downUs: number): void {
    const untilUs = this.nowUs() + downUs;
    this.tcp.losePower(untilUs);
    this.kill("loses power", downUs);
    for (const loss of this.files.losePower(this.random)) this.remark(loss);
    this.#engine.suspend(this.node, untilUs);
  }

  /** Stops the process, as SIGSTOP does. The kernel goes on. */
  pause(durationUs: number, isBeforePoll: boolean): void {
    this.process!.loop.pauseUntil(this.nowUs() + durationUs, isBeforePoll);
    // The process may have nothing left to do but to exit, which takes a step too.
    this.after(durationUs, () => undefined);
  }

  /** Everything that the programs have printed. */
  get output(): string {
    return this.#output.slice(-outputLengthMax);
  }

  /** What the latest process has printed. */
  get latestOutput(): string {
    const { output } = this;
    return output.slice(Math.max(0, output.length - this.#printed));
  }

  print(text: string): void {
    this.#printed += text.length;
    this.#output = (this.#output.length > 2 * outputLengthMax ? this.output : this.#output) + text;
    const lines = (this.#line + text).split("\n");
    this.#line = lines.pop()!.slice(-outputLengthMax);
    for (const line of lines)
      if (line.trim() !== "")
        this.#engine.record("note", this.node, storyMarks.output + stripVTControlCharacters(line));
  }

  remark(text: string, data: StoryFacts = {}): void {
    if (this.isTracing) this.#engine.tell("note", this.node, text, { data });
  }

  moment(change?: string): void {
    this.#run.moment(this.node, change);
  }

  leaveOut(what: string): void {
    this.#run.leaveOut(what);
  }

  escape(why: string): void {
    this.#run.escape(why);
  }

  threw(error: unknown): void {
    this.#run.threw(this.node, error);
  }

  #disposeEnded(): void {
    if (this.#ended.length === 0) return;
    for (const process of this.#ended) process.dispose();
    this.#ended = [];
  }

  dispose(): void {
    this.#disposeEnded();
    this.process?.dispose();
  }
}
