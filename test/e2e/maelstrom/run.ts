import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { quorateHere, scratchFolder } from "../cli/command.ts";

export const store: string = scratchFolder();
// Test files share this module, so the folder must outlast each of them.
process.once("exit", () => rmSync(store, { recursive: true, force: true }));

export const nodeFile: string = fileURLToPath(new URL("node.mjs", import.meta.url));

/** The command line of a short test. `options` are separated by spaces, and `program` are arguments of Node. */
export const testArguments = (options: string, program: readonly string[]): readonly string[] => [
  ...["maelstrom", "test", "--store", store, "--seed", "1", "--bin", process.execPath],
  ...(options.includes("--challenge")
    ? []
    : "--node-count 2 --concurrency 6 --time-limit 0.8 --rate 300 --recovery-time 0.6".split(" ")),
  ...options.split(" "),
  "--",
  ...program,
];

export interface Report {
  readonly status: number | null;
  /** Standard output and error, with single spaces between the words. */
  readonly text: string;
  readonly stdout: string;
}

export const runProgram = async (options: string, program: readonly string[]): Promise<Report> => {
  const { status, stdout, stderr } = await quorateHere(testArguments(options, program));
  return { status, stdout, text: `${stdout} ${stderr}`.replace(/\s+/g, " ") };
};

/** Tests node.mjs. `node` is a workload, and perhaps a bug. */
export const runNode = (node: string, options = ""): Promise<Report> =>
  runProgram(`-w ${node.split(" ")[0]} ${options}`.trim(), [nodeFile, ...node.split(" ")]);
