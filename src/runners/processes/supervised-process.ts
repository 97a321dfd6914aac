import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { errorText } from "../../host/error-text.ts";
import { LineSplitter } from "./line-splitter.ts";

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
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lastLines: { readonly [K in OutputStream]: string[] } = { stdout: [], stderr: [] };
  readonly #splitters: { readonly [K in OutputStream]: LineSplitter };
  #hasExited = false;

  constructor({ marker, command, args, cwd, onLine }: ProcessOptions) {
    const env = { ...process.env, [marker]: "1" };
    this.#child = spawn(command, args, { cwd, env, detached: process.platform !== "win32", windowsHide: true });
    this.ended = this.#awaitEnd();
    this.#splitters = { stdout: this.#read("stdout", onLine), stderr: this.#read("stderr", onLine) };
    // Ignore EPIPE from a process that has closed its input: the caller notices that the process ends, or does not
    // reply. `stdin` is missing if the file descriptors have run out.
    this.#child.stdin?.on("error", () => undefined);
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Writes to its standard input. Returns false, and writes nothing, if more than `backlogBytesMax` are unread. */
  write(text: string): boolean {
    const { stdin } = this.#child;
    if (stdin?.writableLength > backlogBytesMax) return false;
    stdin?.write(text);
    return true;
  }

  /** SIGKILL crashes it, SIGSTOP pauses it and SIGCONT resumes it. */
  signal(signal: "SIGKILL" | "SIGSTOP" | "SIGCONT"): void {
    const { pid } = this.#child;
    // After its exit, the id may belong to another process.
    if (pid === undefined || this.#hasExited) return;
    try {
      process.kill(process.platform === "win32" ? pid : -pid, signal);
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
      if (last.push(line) > lastLinesMax) last.shift();
      onLine?.(stream, line, isWhole);
    });
    this.#child[stream]?.on("data", (chunk: Buffer) => splitter.push(chunk)).on("end", () => splitter.end());
    return splitter;
  }

  #awaitEnd(): Promise<ProcessEnd> {
    const child = this.#child;
    let closing: NodeJS.Timeout | undefined;
    child.once("exit", () => {
      // When the process exits, kill the other processes of its group too.
      this.signal("SIGKILL");
      this.#hasExited = true;
      closing = setTimeout(() => {
        for (const stream of [child.stdout, child.stderr]) stream.destroy();
      }, pipesCloseMsMax);
    });
    return new Promise((resolve) => {
      child.on("error", (error) => resolve({ kind: "not started", error }));
      child.once("close", (code, signal) => {
        clearTimeout(closing);
        resolve(signal === null ? { kind: "exited", code: code! } : { kind: "signalled", signal });
      });
    });
  }
}
