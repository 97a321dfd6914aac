// Talks to `turns/supervisor.c`, synchronously. Each command returns once the whole server waits.
import { Buffer } from "node:buffer";
import * as fs from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { activity } from "../../model/index.ts";
import { startedProgram } from "../../tools/child-processes/start-program.ts";
import { missing } from "../../tools/errors/cli-error.ts";
import type { Exit } from "../system.ts";
import { checkPreloading } from "./library.ts";
import { accessRemedy, hasPasswdEntry, serverUser } from "./server-user.ts";
import { lastLines, runTool } from "./tools.ts";

/** The index of each name is its number in `turns/supervisor.c`. */
const commands = ["keep", "restore", "start", "kill", "signal", "tick", "connect", "write", "end", "close"] as const;
/** Likewise. */
const answers = ["idle", "busy", "data", "ended", "exited"] as const;
const commandBytes = 32;
const answerBytes = 12;
export const connectionsMax = 1_024;
const sentBytesMax = 256 << 20;
const busyAnswersPerSecond = 4;
const logBytesMax = 1 << 16;
const nothing = Buffer.alloc(0);

/** How to start a server. It runs in its data folder, and listens on the Unix socket `socket` in there. */
export interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  readonly socket: string;
}

/** What one start of a server takes from its surroundings, and tells them. */
export interface Surroundings {
  readonly seed: number;
  readonly syncUsMax: number;
  /** The real time that the server may take for one command. */
  secondsMax(): number;
  nowUs(): number;
  wallOffsetUs(): number;
  exited(exit: Exit): void;
}

/** One end of a connection, as the other end sees it. */
export interface Peer {
  write(bytes: Buffer): void;
  /** No more bytes follow. */
  end(): void;
}

/** The server's end. */
export interface Link extends Peer {
  close(): void;
}

const idle: Surroundings = {
  seed: 0,
  syncUsMax: 1,
  secondsMax: () => 600,
  nowUs: () => 0,
  wallOffsetUs: () => 0,
  exited() {},
};

const exitOf = (status: number): Exit => {
  const [signal = null] = Object.entries(constants.signals).find(([, number]) => number === (status & 0x7f)) ?? [];
  return { code: (status & 0x7f) === 0 ? status >> 8 : null, signal };
};

/** Opens a file that has no name any more. The pipes of `spawn` can't be read synchronously, so these are FIFOs. */
const openNameless = (path: string, modes: readonly string[]): readonly number[] => {
  const fds = modes.map((mode) => fs.openSync(path, mode, 0o600));
  fs.unlinkSync(path);
  return fds;
};

const openPipe = (path: string): { readonly read: number; readonly write: number } => {
  // Opening one end waits for the other, unless both are open already.
  const [both, read, write] = openNameless(path, ["r+", "r", "w"]) as [number, number, number];
  fs.closeSync(both);
  return { read, write };
};

const makeFolder = (): string => {
  try {
    return fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "quorate-database-")));
  } catch (thrown) {
    throw missing(`there is no folder for its files (${(thrown as Error).message}): set TMPDIR to a writable one.`);
  }
};

/** This side's descriptors for a supervisor. */
interface Descriptors {
  readonly commands: number;
  readonly answers: number;
  readonly log: number;
}

const startIn = async (folder: string, { program, args, socket }: Launch, library: string): Promise<Descriptors> => {
  await runTool("mkfifo", ["-m", "600", "down", "up"], { cwd: folder });
  const down = openPipe(join(folder, "down"));
  const up = openPipe(join(folder, "up"));
  const [log] = openNameless(join(folder, "log"), ["a+"]) as [number];
  const ours = { commands: down.write, answers: up.read, log };
  // The server's user may have no way to the library's folder, so it gets a descriptor.
  const theirs = [down.read, up.write, fs.openSync(library, "r")];
  const env = { LD_PRELOAD: "/proc/self/fd/5", QUORATE_FOLDER: folder, QUORATE_SOCKET: `data/${socket}`, TZ: "UTC" };
  const user = serverUser();
  try {
    if (user !== undefined) fs.chownSync(folder, user.uid, user.gid);
    const child = await startedProgram(program, args, {
      ...user,
      cwd: folder,
      env,
      detached: true,
      stdio: ["ignore", log, log, ...theirs],
    });
    child.unref();
    return ours;
  } catch (thrown) {
    for (const fd of Object.values(ours)) fs.closeSync(fd);
    throw thrown;
  } finally {
    for (const fd of theirs) fs.closeSync(fd);
  }
};

/** Runs one server at a time. It ends with `close` or with this thread, and removes its folder. */
export class Supervisor {
  /** Private. It has the folders `template` and `data`. */
  readonly folder: string;
  /** When the server has work next, or Infinity. */
  nextUs: number = Number.POSITIVE_INFINITY;
  /** The server's time. It is a little ahead of the simulator's, since each reading of the clock advances it. */
  nowUs = 0;
  /** Whether a process of the server waits for its disk. */
  isSyncing = false;
  readonly #library: string;
  readonly #commands: number;
  readonly #answers: number;
  readonly #log: number;
  #surroundings = idle;
  #peers: (Peer | undefined)[] = [];
  #buffer = Buffer.alloc(1 << 16);
  /** What the server has done, and its peers have not seen yet. A peer may react with a further command. */
  readonly #news: (() => void)[] = [];
  #isTelling = false;
  #failure: string | undefined;

  private constructor(folder: string, library: string, descriptors: Descriptors) {
    this.folder = folder;
    this.#library = library;
    this.#commands = descriptors.commands;
    this.#answers = descriptors.answers;
    this.#log = descriptors.log;
  }

  static async spawn(launch: Launch, library: string): Promise<Supervisor> {
    await checkPreloading(launch.program, library);
    const folder = makeFolder();
    try {
      return new Supervisor(folder, library, await startIn(folder, launch, library));
    } catch (thrown) {
      fs.rmSync(folder, { recursive: true, force: true });
      throw missing(`${launch.program} can't be started (${(thrown as Error).message}): ${accessRemedy()}.`);
    }
  }

  /** The end of what the server has logged since the data was restored. */
  get log(): string {
    const { size } = fs.fstatSync(this.#log);
    const bytes = Buffer.alloc(Math.min(size, logBytesMax));
    const text = bytes.toString("utf8", 0, fs.readSync(this.#log, bytes, 0, bytes.length, size - bytes.length));
    return lastLines(size > bytes.length ? `…${text}` : text);
  }

  /**
   * Runs a tool of the server in the folder. A killed `initdb` would leave shared memory behind, so the tool is detached
   * from the command's signals. It also holds the pipe of commands open, so that the supervisor removes the folder only
   * after the tool has ended.
   */
  async runTool(program: string, args: readonly string[]): Promise<string> {
    const user = serverUser();
    const library = fs.openSync(this.#library, "r");
    // `turns/users.c` makes up the missing entry.
    const preload = hasPasswdEntry(user) ? {} : { LD_PRELOAD: "/proc/self/fd/4", QUORATE_TOOL: "1" };
    const options = { ...user, cwd: this.folder, env: { TZ: "UTC", ...preload }, detached: true };
    return runTool(program, args, options, [this.#commands, library]).finally(() => fs.closeSync(library));
  }

  /** Makes the data the template. */
  keep(): void {
    this.#reset("keep", idle);
  }

  /** Makes the data equal to the template. */
  restore(): void {
    if (this.#failure === undefined) fs.ftruncateSync(this.#log);
    this.#reset("restore", idle);
  }

  /** Kills the server. Its files stay. */
  kill(): void {
    this.#reset("kill", idle);
  }

  start(surroundings: Surroundings): void {
    this.#reset("start", surroundings);
  }

  signal(name: string): void {
    this.#ask("signal", constants.signals[name as NodeJS.Signals]);
  }

  /** Lets the server see the time. */
  tick(): void {
    this.#ask("tick");
  }

  connect(peer: Peer): Link {
    const peers = this.#peers;
    const id = peers.includes(undefined) ? peers.indexOf(undefined) : peers.length;
    if (id >= connectionsMax) throw new Error(`has over ${connectionsMax} connections, which is the limit`);
    peers[id] = peer;
    const ask = (command: "write" | "end" | "close", bytes?: Buffer): void => {
      if (this.#peers[id] !== peer) return;
      if (command === "close") peers[id] = undefined;
      this.#ask(command, id, bytes);
    };
    this.#ask("connect", id);
    return { write: (bytes) => ask("write", bytes), end: () => ask("end"), close: () => ask("close") };
  }

  /** Throws if a command has failed. */
  check(): void {
    if (this.#failure !== undefined) throw new Error(this.#failure);
  }

  close(): void {
    this.#end(supervisorEnded);
    fs.closeSync(this.#answers);
    fs.closeSync(this.#log);
  }

  #end(failure: string): void {
    if (this.#failure === undefined) fs.closeSync(this.#commands);
    this.#failure ??= failure;
  }

  #reset(command: "keep" | "restore" | "kill" | "start", surroundings: Surroundings): void {
    this.#surroundings = surroundings;
    this.#peers = [];
    this.#news.length = 0;
    this.#ask(command, surroundings.seed);
  }

  /**
   * `argument` is the seed of a start, the number of a signal, or the id of a connection. Throws if the server hangs or
   * the supervisor has ended, and from then on at once.
   */
  #ask(command: (typeof commands)[number], argument = 0, bytes: Buffer = nothing): void {
    this.check();
    const { syncUsMax, nowUs, wallOffsetUs } = this.#surroundings;
    const head = Buffer.alloc(commandBytes);
    head.writeInt32LE(commands.indexOf(command), 0);
    head.writeInt32LE(argument | 0, 4);
    head.writeInt32LE(bytes.length, 8);
    head.writeInt32LE(syncUsMax, 12);
    head.writeDoubleLE(nowUs(), 16);
    head.writeDoubleLE(wallOffsetUs(), 24);
    try {
      fs.writeFileSync(this.#commands, Buffer.concat([head, bytes]));
      this.#readAnswers();
    } catch (thrown) {
      this.#end(Object(thrown).code === "EPIPE" ? supervisorEnded : (thrown as Error).message);
      throw new Error(this.#failure);
    }
    this.#tell();
  }

  #readAnswers(): void {
    const secondsMax = this.#surroundings.secondsMax();
    let from = 0;
    let to = 0;
    let busyCount = 0;
    let byteCount = 0;
    const take = (length: number): Buffer => {
      if (from + length > this.#buffer.length) {
        this.#buffer = Buffer.concat([this.#buffer.subarray(from, to)], Math.max(length, this.#buffer.length));
        to -= from;
        from = 0;
      }
      while (to < from + length) {
        const count = fs.readSync(this.#answers, this.#buffer, to, this.#buffer.length - to, null);
        if (count === 0) throw new Error(supervisorEnded);
        to += count;
      }
      from += length;
      return this.#buffer.subarray(from - length, from);
    };
    for (;;) {
      const head = take(answerBytes);
      const kind = answers[head.readInt32LE(0)]!;
      const argument = head.readInt32LE(4);
      const bytes = take(head.readInt32LE(8));
      if (kind === "idle") return this.#noteIdle(argument === 1, bytes.readDoubleLE(0), bytes.readDoubleLE(8));
      activity.beat();
      byteCount += bytes.length;
      if (byteCount > sentBytesMax) throw new Error(`sends over ${sentBytesMax >> 20} MiB at once, which is the limit`);
      if (kind === "busy") busyCount++;
      else this.#news.push(this.#newsOf(kind, argument, Buffer.from(bytes)));
      if (busyCount > secondsMax * busyAnswersPerSecond)
        throw new Error(`computes for over ${secondsMax} real seconds, or waits in a way that is not simulated`);
    }
  }

  #noteIdle(isSyncing: boolean, nextUs: number, nowUs: number): void {
    this.nowUs = nowUs;
    this.isSyncing = isSyncing;
    this.nextUs = nextUs < 0 ? Number.POSITIVE_INFINITY : nextUs;
  }

  /** `argument` is the wait status of an exit, or else the id of a connection. */
  #newsOf(kind: "data" | "ended" | "exited", argument: number, bytes: Buffer): () => void {
    if (kind === "exited") return () => this.#surroundings.exited(exitOf(argument));
    const peer = this.#peers[argument];
    if (kind === "data") return () => peer?.write(bytes);
    this.#peers[argument] = undefined;
    return () => peer?.end();
  }

  #tell(): void {
    if (this.#isTelling) return;
    this.#isTelling = true;
    try {
      while (this.#news.length > 0) this.#news.shift()!();
    } finally {
      this.#isTelling = false;
    }
  }
}

const supervisorEnded = "has lost its supervisor";
