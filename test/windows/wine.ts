import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../judges/run.ts";
import { start, type Windows } from "./student.ts";
import { windowsNode, winePrograms } from "./wine-programs.ts";

const environmentOf = (prefix: string) => ({
  WINEPREFIX: prefix,
  WINEDEBUG: "-all",
  WINEPATH: "C:\\nodejs",
  // Wine would offer to download Mono and Gecko, and add entries to the desktop's menus.
  WINEDLLOVERRIDES: "mscoree,mshtml,winemenubuilder.exe=",
  LANG: "C.UTF-8",
  PATH: process.env["PATH"]!,
  HOME: prefix,
});

/** Starts a Windows of its own under Wine, with Node on the PATH. */
export const windowsUnderWine = async (): Promise<Windows> => {
  const [programs, node] = [await winePrograms(), await windowsNode()];
  const [wine, server] = [join(programs, "wine64"), join(programs, "wineserver64")];
  const folder = mkdtempSync(join(tmpdir(), "quorate-wine-"));
  const env = environmentOf(folder);
  const stop = async (): Promise<void> => {
    for (const option of ["--kill", "--wait"]) await run(server, [option], { env });
  };
  const succeed = async (program: string, ...args: readonly string[]): Promise<void> => {
    const { exitCode, output } = start({ folder, env }, [program, ...args]);
    if ((await exitCode) === 0) return;
    await stop();
    throw new Error(`${program} ${args.join(" ")} failed:\n${output()}`);
  };
  // Wine would look for its server in /usr/lib, and stop it between two commands.
  await succeed(server, "--persistent");
  await succeed(wine, "wineboot", "--init");
  // Drive Z: is the root of Linux. Without it, no path such as /proc or /tmp works by accident.
  rmSync(join(folder, "dosdevices", "z:"));
  const home = join(folder, "drive_c");
  const nodeFile = join(home, "nodejs", "node.exe");
  cpSync(node, nodeFile);
  return { folder, home, nodeFile, node: [wine, "C:\\nodejs\\node.exe"], npm: ["npm"], env, stop };
};
