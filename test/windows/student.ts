import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { outputOf } from "../judges/run.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** A program and its first arguments. */
type Command = readonly [string, ...string[]];

/** What differs between Windows itself and Wine. */
export interface Windows {
  /** A new temporary folder, which Windows' programs can reach below `home`. */
  readonly folder: string;
  readonly home: string;
  /** The path of node.exe for this process. */
  readonly nodeFile: string;
  /** Starts node.exe. */
  readonly node: Command;
  readonly npm: Command;
  readonly env: NodeJS.ProcessEnv;
  /** Ends the programs that outlive their parents. */
  stop?(): Promise<void>;
}

export interface Started {
  readonly child: ChildProcess;
  readonly exitCode: Promise<number | null>;
  /** Both streams so far. */
  output(): string;
}

let started = 0;

/** The output goes to a file in `folder`, because under Wine, Windows' Node can't open the pipes of Linux. */
export const start = (
  { folder, env }: Pick<Windows, "folder" | "env">,
  [program, ...args]: Command,
  cwd: string = folder,
): Started => {
  const path = join(folder, `output-${started++}.txt`);
  const file = openSync(path, "a");
  const child = spawn(program, args, { cwd, env, stdio: ["ignore", file, file] });
  closeSync(file);
  return { child, exitCode: once(child, "exit").then(([code]) => code), output: () => readFileSync(path, "utf8") };
};

/** A student's project on Windows, which has installed the packed package. */
export class Student implements AsyncDisposable {
  readonly windows: Windows;
  /** As on many students' machines, the path has a space and a letter outside ASCII. */
  readonly project: string;
  readonly #commands: Started[] = [];

  constructor(windows: Windows) {
    this.windows = windows;
    this.project = join(windows.home, "Zoë Doe", "course");
  }

  async install(): Promise<void> {
    const [program, ...first] = this.windows.npm;
    const npm = (cwd: string, ...args: readonly string[]) => outputOf(program, [...first, ...args], { cwd });
    mkdirSync(this.project, { recursive: true });
    const packed = await npm(root, "pack", "--json", "--ignore-scripts", "--pack-destination", this.project);
    const [{ filename }] = JSON.parse(packed) as [{ readonly filename: string }];
    writeFileSync(join(this.project, "package.json"), JSON.stringify({ private: true, type: "module" }));
    const options = ["--os=win32", "--cpu=x64", "--ignore-scripts", "--no-bin-links", "--no-audit", "--no-fund"];
    await npm(this.project, "install", `./${filename}`, ...options);
  }

  /** Starts the `quorate` command in the project. */
  start(...args: readonly string[]): Started {
    const { windows, project } = this;
    const command = start(windows, [...windows.node, "node_modules\\quorate\\bin\\quorate.mjs", ...args], project);
    this.#commands.push(command);
    return command;
  }

  /** Runs the `quorate` command. In `text`, the words of the output are separated by single spaces. */
  async quorate(...args: readonly string[]): Promise<{ readonly code: number | null; readonly text: string }> {
    const { exitCode, output } = this.start(...args);
    return { code: await exitCode, text: output().replace(/\s+/g, " ") };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { child } of this.#commands) child.kill("SIGKILL");
    await Promise.all(this.#commands.map(({ exitCode }) => exitCode));
    await this.windows.stop?.();
    // Windows keeps a file while a program has it open, and the studio's esbuild exits a moment after the studio.
    rmSync(this.windows.folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
