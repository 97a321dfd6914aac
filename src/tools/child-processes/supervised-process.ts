import type { ChildProcess } from "node:child_process";
import { errorText } from "../../service/host/error-text.ts";
import { LineSplitter } from "./line-splitter.ts";
import { killOnWindows } from "./process-tree.ts";
import { startProgram } from "./start-program.ts";

/** Windows has no signal that pauses a process. */
export const canPause: boolean = process.platform !== "win32";

/** A longer line of output is not passed on whole. */
export const lineBytesMax: number = 16 * 1024 * 1024;
/** The limit on the input that waits for a process to read it. */
export const backlogBytesMax: number = 32 * 1024 * 1024;
const lastLinesMax = 12;
const lastLineLengthMax = 200;
/** After a process has ended, a descendant that left its group may still hold the pipes open. */
const pipesCloseMsMax = 1_000;

/** How a process ended. */
export type ProcessEnd =
  | { readonly kind: "not started"; readonly error: NodeJS.ErrnoException }
  | { readonly kind: "exited"; readonly code: number }
  | { readonly kind: "signalled"; readonly signal: NodeJS.Signals };

/** Describes how a process ended, as the rest of a sentence about the process: `exited with code 1`. */
export const endText = (end: ProcessEnd): string => {
  switch (end.kind) {
    case "not started":
      return `could not be started: ${errorText(end.error)}`;
    case "exited":
      return `exited with code ${end.code}`;
    case "signalled":
      return `was ended by ${end.signal}`;
  }
};

export type OutputStream = "stdout" | "stderr";

export interface ProcessOptions {
  /** The marker of a `Supervisor`. */
  readonly marker: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd?: string;
  /** Receives each line of output. `isWhole` is false for the beginning of a line longer than `lineBytesMax`. */
  readonly onLine?: (stream: OutputStream, line: string, isWhole: boolean) => void;
}

/** A child process in a group of its own, so that signals also reach what a wrapper script started. */
export class SupervisedProcess {
  /** Resolves after its last line of output. */
  readonly ended: Promise<ProcessEnd>;
  /** Undefined if it could not be started. */
  readonly #child: ChildProcess | undefined;
  readonly #lastLines: { readonly [K in OutputStream]: string[] } = { stdout: [], stderr: [] };
  readonly #splitters: { readonly [K in OutputStream]: LineSplitter };
  #hasExited = false;

  constructor({ marker, command, args, cwd, onLine }: ProcessOptions) {
    const env = { ...process.env, [marker]: "1" };
    const options = { cwd, env, detached: process.platform !== "win32", windowsHide: true };
    let end = (_end: ProcessEnd): void => undefined;
    this.ended = new Promise((resolve) => {
      end = resolve;
    });
    this.#child = startProgram(command, args, options, (error) => end({ kind: "not started", error }));
    if (this.#child !== undefined) this.#awaitEnd(this.#child, end);
    this.#splitters = { stdout: this.#read("stdout", onLine), stderr: this.#read("stderr", onLine) };
    // Ignore EPIPE from a process that has closed its input: the caller notices that the process ends, or does not
    // reply.
    this.#child?.stdin?.on("error", () => undefined);
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Writes to its standard input. Returns false, and writes nothing, if more than `backlogBytesMax` are unread. */
  write(text: string): boolean {
    const stdin = this.#child?.stdin;
    if ((stdin?.writableLength ?? 0) > backlogBytesMax) return false;
    stdin?.write(text);
    return true;
  }

  /** SIGKILL crashes it, SIGSTOP pauses it and SIGCONT resumes it. Without `canPause`, only SIGKILL has an effect. */
  signal(signal: "SIGKILL" | "SIGSTOP" | "SIGCONT"): void {
    const { pid } = this;
    // After its exit, the id may belong to another process.
    if (pid === undefined || this.#hasExited) return;
    if (signal !== "SIGKILL" && !canPause) return;
    try {
      if (process.platform !== "win32") return void process.kill(-pid, signal);
      // Ending only the cmd.exe of a batch file would leave the real program running.
      if (this.#child!.exitCode === null) killOnWindows(pid);
      this.#child!.kill(signal);
    } catch {
      // It has just ended.
    }
  }

  /** Its last lines of output, shortened. An unfinished line is among them. */
  lastLines(stream: OutputStream): readonly string[] {
    const { unfinished } = this.#splitters[stream];
    return [...this.#lastLines[stream], ...(unfinished === "" ? [] : [unfinished])]
      .slice(-lastLinesMax)
      .map((line) => (line.length > lastLineLengthMax ? `${line.slice(0, lastLineLengthMax)}…` : line));
  }

  #read(stream: OutputStream, onLine: ProcessOptions["onLine"]): LineSplitter {
    const last = this.#lastLines[stream];
    const splitter = new LineSplitter(lineBytesMax, (line, isWhole) => {
      last.push(line);
      if (last.length > lastLinesMax) last.shift();
      onLine?.(stream, line, isWhole);
    });
    this.#child?.[stream]?.on("data", (chunk: Buffer) => splitter.push(chunk)).on("end", () => splitter.end());
    return splitter;
  }

  #awaitEnd(child: ChildProcess, end: (end: ProcessEnd) => void): void {
    let closing: NodeJS.Timeout | undefined;
    child.once("exit", () => {
      // When the process exits, kill the other processes of its group too.
      this.signal("SIGKILL");
      this.#hasExited = true;
      closing = setTimeout(() => {
        for (const stream of [child.stdout, child.stderr]) stream!.destroy();
      }, pipesCloseMsMax);
    });
    child.once("close", (code, signal) => {
      clearTimeout(closing);
      end(signal === null ? { kind: "exited", code: code! } : { kind: "signalled", signal });
    });
  }
}
