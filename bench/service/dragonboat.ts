import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { terminate } from "./processes.ts";

/** The throughput of another system with 256 outstanding puts. */
export interface PeerRate {
  /** The system's name and version. */
  readonly name: string;
  readonly perSecond: number;
}

const runMsMax = 120_000;

/**
 * Runs three dragonboat replicas, each as `PROGRAM ID DIRECTORY`. The leader generates its own load, prints `put 256
 * open N/s`, and exits.
 */
export const measureDragonboat = async (program: string, directory: string): Promise<PeerRate> => {
  const children = ["1", "2", "3"].map((id) =>
    spawn(program, [id, join(directory, id)], { stdio: ["ignore", "pipe", "ignore"], timeout: runMsMax }),
  );
  const output: Buffer[] = [];
  for (const { stdout } of children) stdout.on("data", (chunk: Buffer) => output.push(chunk));
  await Promise.race(children.map((child) => once(child, "close")));
  await Promise.all(children.map(terminate));
  const rate = /put +256 open +(\d+)\/s/.exec(Buffer.concat(output).toString());
  if (rate === null) throw new Error(`${program} printed no line "put 256 open N/s"`);
  // A Go binary embeds the versions of its modules.
  const version = /\ndep\t\S*\/dragonboat\/v\d+\tv(\S+)/.exec(readFileSync(program, "latin1"))?.[1];
  return { name: `dragonboat ${version ?? "of unknown version"}`, perSecond: Number(rate[1]) };
};
