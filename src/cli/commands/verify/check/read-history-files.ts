import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { SourceFile } from "../../../../tools/checkers/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { historyText } from "./history-text.ts";

const reasons: { readonly [code: string]: string } = {
  ENOENT: "there is no such file",
  EACCES: "permission denied",
};

const tooLarge: ReadonlySet<string> = new Set(["ERR_STRING_TOO_LONG", "ERR_FS_FILE_TOO_LARGE", "ERR_BUFFER_TOO_LARGE"]);

/** History files in a Jepsen store folder, the most precise first. */
const storeFiles: readonly string[] = [
  "history.edn",
  "history.edn.gz",
  "history.txt",
  "history.txt.gz",
  "jepsen.log",
  "jepsen.log.gz",
];

/** The history file in a Jepsen store folder. */
const historyIn = (folder: string): string => {
  const names = new Set(readdirSync(folder));
  const found = storeFiles.find((name) => names.has(name));
  if (found !== undefined) return join(folder, found);
  throw usage(`${folder} is a directory without history.edn, history.txt or jepsen.log: give a recorded history.`);
};

/** The file that a path names: itself, or the history in a folder that Jepsen wrote. */
export const historyFileOf = (path: string): string => (statSync(path).isDirectory() ? historyIn(path) : path);

const nameOf = (path: string): string => (path === "-" ? "stdin" : path);

/** Runs a reader of a path, and turns its errors into one sentence. */
const reading = <Value>(path: string, read: (name: string) => Value): Value => {
  const name = nameOf(path);
  try {
    return read(name);
  } catch (thrown) {
    const { code = "", message } = thrown as NodeJS.ErrnoException;
    if (code === "CLI") throw thrown;
    // Non-blocking stdin without data: a terminal, or a pipe without a writer.
    if (path === "-" && code === "EAGAIN") throw usage("stdin has no data: give a file, or pipe a history in.");
    if (tooLarge.has(code)) {
      throw usage(
        `${name} is larger than 512 MB, the limit for one file: split it, and pass all parts; they are merged by time.`,
      );
    }
    throw usage(`${name} cannot be read: ${reasons[code] ?? message}. Give a recorded history, or - for stdin.`);
  }
};

/** Reads stdin; undefined if no path is `-`. */
export const readStdin = (paths: readonly string[]): Buffer | undefined =>
  paths.includes("-") ? reading("-", () => readFileSync(0)) : undefined;

/** Reads the files of a history; `stdin` is the content of the path `-`. */
export const readHistoryTexts = (
  paths: readonly string[],
  encoding?: string,
  stdin: Buffer = Buffer.alloc(0),
): readonly SourceFile[] =>
  paths.map((path) => ({
    name: nameOf(path),
    text: reading(path, (name) =>
      historyText(name, path === "-" ? stdin : readFileSync(historyFileOf(path)), encoding),
    ),
  }));
