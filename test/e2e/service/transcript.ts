// A transcript is a file in golden/. Each line that begins with "$ " is a request, and its answer follows. To extend
// one, add a request, run its test with `-u`, and read the new answer.
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { expect, vi } from "vitest";
import { quorateHere } from "../cli/command.ts";
import type { LocalReplicas } from "./local-replicas.ts";

/** Repeats the requests of a transcript in their order, and compares the answers. */
export const expectTranscript = async (name: string, answerOf: (request: string) => Promise<string>): Promise<void> => {
  const file = fileURLToPath(new URL(`golden/${name}.golden.txt`, import.meta.url));
  let text = "";
  for (const line of readFileSync(file, "utf8").match(/^\$ .*/gm)!) text += `${line}\n${await answerOf(line.slice(2))}`;
  await expect(text).toMatchFileSnapshot(file);
};

/** Puts JSON on one line, and shows a missing last newline. */
const outputText = (stdout: string): string => {
  if (stdout.startsWith("{\n")) return `${JSON.stringify(JSON.parse(stdout))}\n`;
  return /[^\n]$/.test(stdout) ? `${stdout}[no newline]\n` : stdout;
};

/**
 * Runs a command, and returns its output, its standard error after "!", and its exit code unless that is 0. DIR stands
 * for the cluster's directory, which is also the default of `--data`. Standard input follows `<<<`.
 */
export const commandAnswer = async ({ cluster: { directory } }: LocalReplicas, request: string): Promise<string> => {
  const [line = "", input = ""] = request.split(" <<< ");
  const words = line.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", "").replace("DIR", directory));
  if (!/^(certs|directory|log|snapshot verify) |--c(onfig|luster) /.test(line)) words.push("--data", directory);
  const stdin = vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([Buffer.from(input)]) as never);
  const { status, stdout, stderr } = await quorateHere(words).finally(() => stdin.mockRestore());
  const complaint = stderr && `! ${stderr.trim().replace(/\s+/g, " ")}\n`;
  return `${outputText(stdout)}${complaint}${status === 0 ? "" : `[exit ${status}]\n`}`.replaceAll(directory, "DIR");
};
