import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { vi } from "vitest";
import { runCommandLine } from "../../../dist/cli/command-line.js";
import { withoutProgress } from "../../support/without-progress.ts";

/** The path of the built command. Unlike bin/quorate.mjs, it doesn't rebuild first. */
export const command: string = fileURLToPath(new URL("../../../dist/cli/main.js", import.meta.url));

/** Creates a temporary folder outside the repository. Commands print its real path, and on macOS /var is a link. */
export const scratchFolder = (): string => realpathSync(mkdtempSync(join(tmpdir(), "quorate-cli-")));

export interface Finished {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunIn {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** The text to send to stdin. */
  readonly input?: string;
}

/** Runs the command in a child process and waits for it to exit. */
export const quorate = (args: readonly string[], { cwd, env = {}, input }: RunIn = {}): Finished => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, ...args], {
    cwd,
    ...(input === undefined ? {} : { input }),
    encoding: "utf8",
    env: { ...process.env, ...env },
  });
  return { status, stdout, stderr: withoutProgress(stderr) };
};

/** Runs the command in this process. This is faster than `quorate`, if the test doesn't need a real process. */
export const quorateHere = async (args: readonly string[], { env = {} }: RunIn = {}): Promise<Finished> => {
  const texts = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((name) =>
    vi.spyOn(process[name], "write").mockImplementation((chunk) => {
      texts[name] += typeof chunk === "string" ? chunk : Buffer.from(chunk).toString();
      return true;
    }),
  );
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  try {
    const status = await runCommandLine(args);
    return { status, stdout: texts.stdout, stderr: withoutProgress(texts.stderr) };
  } finally {
    vi.unstubAllEnvs();
    for (const spy of spies) spy.mockRestore();
  }
};

/** Starts the command in the background and collects its output. */
export const startQuorate = (
  args: readonly string[],
  nodeOptions: readonly string[] = [],
  env: RunIn["env"] = {},
): { readonly child: ChildProcess; readonly finished: Promise<Finished> } => {
  const child = spawn(process.execPath, [...nodeOptions, command, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, ...env },
  });
  let stdout = "";
  let stderr = "";
  child.stdout.on("data", (chunk: Buffer) => {
    stdout += chunk.toString();
  });
  child.stderr.on("data", (chunk: Buffer) => {
    stderr += chunk.toString();
  });
  const finished = new Promise<Finished>((resolve) =>
    child.on("close", (status) => resolve({ status, stdout, stderr: withoutProgress(stderr) })),
  );
  return { child, finished };
};

const showsProgress =
  'data:text/javascript,process.stderr.isTTY=true;process.stderr.columns=200;process.env.TERM="xterm"';

/** Starts a search, and sends a signal once its progress line shows a run or a state. */
export const interruptedSearch = (args: readonly string[], signal: NodeJS.Signals = "SIGINT"): Promise<Finished> => {
  const { child, finished } = startQuorate(args, ["--import", showsProgress]);
  child.stderr!.on("data", (chunk: Buffer) => {
    if (!child.killed && /: [1-9][\d,]* /.test(chunk.toString())) child.kill(signal);
  });
  return finished;
};

/** Whether stderr is one line of the form `quorate: SENTENCE`, without a stack trace. */
export const isOneSentence = ({ stderr }: Finished): boolean =>
  /^quorate: \S.*[.!?`]\n$/.test(stderr) && !/\n\s+at /.test(stderr);
