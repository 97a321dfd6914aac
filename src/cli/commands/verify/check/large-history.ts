import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { startedProgram } from "../../../../tools/child-processes/start-program.ts";
import { exitCodeOf } from "../../../../tools/errors/exit-code.ts";
import { markOf } from "../../../../tools/reports/text/verdict-text.ts";
import { exitCodeOfSignal, stopSignals } from "../../../process/signals.ts";
import { writeJunit } from "../../../terminal/junit.ts";
import type { OutputFlags } from "../../../terminal/presentation.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { historyFileOf } from "./read-history-files.ts";

/** Histories of at least this size are checked in a child process. */
const largeBytes = 24 * 1024 * 1024;
/** If the user sets a memory limit above this, the history counts as large, whatever the size of its files. */
const usualMegabytes = 1_024;
/** Typical compression ratio of a history. */
const compression = 10;
/** Heap for a large history. The young generation is small, since every collection copies it. */
const heapMegabytes = 4_096;
const youngMegabytes = 64;
/** Set in the child process. */
const marker = "QUORATE_CHECK_PROCESS";

/** The files of a history, and the content of stdin. */
export interface HistoryInput {
  readonly paths: readonly string[];
  readonly stdin?: Buffer | undefined;
  /** Memory limit of the check, in megabytes. */
  readonly memoryMb: number;
}

/** The highest compression ratio of deflate. If a gzip file claims a higher one, it is truncated. */
const compressionMax = 1_032;

/**
 * Estimates the size of a file's text. A gzip file ends with its uncompressed size, but that covers only the last of
 * several concatenated parts.
 */
const textSize = (size: number, head: Buffer, tail: Buffer): number => {
  if (head[0] !== 0x1f || head[1] !== 0x8b || tail.length < 4) return size;
  return Math.max(compression * size, Math.min(compressionMax * size, tail.readUInt32LE(tail.length - 4)));
};

const fileSize = (path: string): number => {
  const file = openSync(path, "r");
  try {
    const { size } = fstatSync(file);
    const head = Buffer.alloc(2);
    const tail = Buffer.alloc(4);
    readSync(file, head, 0, 2, 0);
    readSync(file, tail, 0, 4, Math.max(0, size - 4));
    return textSize(size, head, tail);
  } finally {
    closeSync(file);
  }
};

const sizeOf = (path: string, stdin: Buffer | undefined): number => {
  if (path === "-") return stdin === undefined ? 0 : textSize(stdin.length, stdin, stdin);
  try {
    return fileSize(historyFileOf(path));
  } catch {
    // A file that cannot be opened is reported when it is read.
    return 0;
  }
};

/** Whether a history needs a child process, so that running out of memory does not kill the command. */
export const isLargeHistory = ({ paths, stdin, memoryMb }: HistoryInput): boolean =>
  process.env[marker] === undefined &&
  (memoryMb > usualMegabytes || paths.reduce((bytes, path) => bytes + sizeOf(path, stdin), 0) >= largeBytes);

/** What V8 prints when the heap is full, or the machine has no more memory. */
const outOfMemory = /out of memory|allocation failed/i;

/** Runs the same command in a child process with a larger heap. If that is exhausted, the verdict is unknown. */
export const checkLargeHistory = async (
  { paths, stdin, memoryMb }: HistoryInput,
  { json, junit }: OutputFlags,
): Promise<number> => {
  const megabytes = Math.max(heapMegabytes, 2 * memoryMb);
  const heap = [`--max-old-space-size=${megabytes}`, `--max-semi-space-size=${youngMegabytes}`];
  const child = await startedProgram(process.execPath, [...process.execArgv, ...heap, ...process.argv.slice(1)], {
    stdio: [stdin === undefined ? "inherit" : "pipe", "inherit", "pipe"],
    env: { ...process.env, [marker]: "1" },
  });
  // Otherwise the child would go on computing after this process has ended.
  const forward = (signal: NodeJS.Signals): void => void child.kill(signal);
  for (const name of stopSignals) process.on(name, forward);
  // If the child exits before it has read everything, it reports the reason itself.
  child.stdin?.on("error", () => undefined).end(stdin);
  const errors: Buffer[] = [];
  child.stderr!.on("data", (chunk: Buffer) => errors.push(chunk));
  const { code, signal } = await new Promise<{ code: number | null; signal: NodeJS.Signals | null }>((done) => {
    child.on("close", (code, signal) => done({ code, signal }));
  });
  for (const name of stopSignals) process.off(name, forward);
  const text = Buffer.concat(errors).toString();
  // When the system runs out of memory, it kills the process that uses the most.
  if (signal !== "SIGKILL" && !outOfMemory.test(text)) {
    process.stderr.write(text);
    return code ?? exitCodeOfSignal(signal!);
  }
  const reason = `the heap of ${megabytes} MB is too small for this history: split it by key or by time, or check a weaker model`;
  if (json === true) printJson({ verdict: "unknown", reason });
  else print(`${paths.join(", ")}\n\n  ${markOf("unknown", terminalOf())} unknown: ${reason}\n`);
  if (junit !== undefined)
    writeJunit(junit, [{ suite: paths.join(", "), name: "history", outcome: "unknown", message: reason }]);
  return exitCodeOf("unknown");
};
