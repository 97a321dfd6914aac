import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { KeyValueClient } from "quorate/client";

/** The command and the client of one version of quorate. */
export interface Build {
  readonly name: string;
  readonly command: string;
  readonly open: typeof KeyValueClient.open;
}

export const currentBuild: Build = {
  name: "quorate",
  command: resolve("dist", "cli", "main.js"),
  open: (options) => KeyValueClient.open(options),
};

export const releaseName = "0.3.0 (9b7ce38)";

/** Unpacks a release that test/released keeps, and returns its command. */
export const releasedCommand = (release: string, folder: string): string => {
  mkdirSync(folder, { recursive: true });
  execFileSync("tar", ["-xzf", resolve("test", "released", release, "build.tar.gz"), "-C", folder]);
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  return join(folder, "dist", "cli", "main.js");
};

/** The client of this build has today's type, because released exports are kept. */
export const releasedBuild = async (folder: string): Promise<Build> => {
  const command = releasedCommand("0.3.0", folder);
  const entry: { KeyValueClient: typeof KeyValueClient } = await import(
    pathToFileURL(join(folder, "dist", "client.js")).href
  );
  return {
    name: releaseName,
    command,
    open: (options) => entry.KeyValueClient.open(options),
  };
};
