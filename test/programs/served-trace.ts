import { spawn } from "node:child_process";
import { once } from "node:events";
import { onTestFinished } from "vitest";
import { command } from "../e2e/cli/command.ts";

/** The trace that `quorate studio` serves for these arguments. */
export const servedTrace = async (cwd: string, ...args: readonly string[]): Promise<string> => {
  const studio = spawn(process.execPath, [command, "studio", ...args, "--port", "0", "--json"], { cwd });
  onTestFinished(() => void studio.kill());
  const [printed] = await Promise.race([once(studio.stdout, "data"), once(studio, "exit")]);
  return (await fetch(JSON.parse(String(printed)).url.replace("#", ""))).text();
};
