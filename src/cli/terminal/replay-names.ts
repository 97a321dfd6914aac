// Short names for replay strings. Each string is one file in the user's cache, named after its hash, so commands that
// run at the same time never write different things to one file.

import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { usage } from "../../tools/errors/cli-error.ts";
import { cacheFolder } from "../search/cache.ts";

/** The cache keeps this many of the latest strings. */
export const replayNamesMax = 500;
const replayLengthMax = 200_000;

const folder = (): string => join(cacheFolder(), "replays");

const nameOf = (replay: string): string => `run-${createHash("sha256").update(replay).digest("hex").slice(0, 8)}`;

export const isReplayName = (text: string): boolean => /^run-[0-9a-f]{8}$/.test(text);

const removeOldest = (): void => {
  const paths = readdirSync(folder()).map((name) => join(folder(), name));
  if (paths.length <= replayNamesMax) return;
  // Another command may remove the same files.
  const aged = paths.map((path) => ({ path, atMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
  for (const { path } of aged.sort((one, other) => other.atMs - one.atMs).slice(replayNamesMax))
    rmSync(path, { force: true });
};

/** Stores a replay string, and returns its short name. Returns undefined if the string can't be stored. */
export const nameReplay = (replay: string): string | undefined => {
  if (replay.length > replayLengthMax) return undefined;
  const name = nameOf(replay);
  try {
    const temporary = join(folder(), `${name}.${randomUUID()}`);
    mkdirSync(folder(), { recursive: true, mode: 0o700 });
    try {
      writeFileSync(temporary, replay);
      renameSync(temporary, join(folder(), name));
    } finally {
      rmSync(temporary, { force: true });
    }
    removeOldest();
    return name;
  } catch {
    // The home may be missing, read-only or full. The caller then prints the whole string.
    return undefined;
  }
};

const stored = (name: string): string => {
  try {
    return readFileSync(join(folder(), name), "utf8");
  } catch {
    return "";
  }
};

/** The replay string that a short name stands for. Any other text is returned as it is. */
export const replayNamed = (text: string): string => {
  if (!isReplayName(text)) return text;
  const replay = stored(text);
  if (nameOf(replay) === text) return replay;
  throw usage(
    `there is no run named ${text} here. A short name works only for the user and the machine that printed it, and for the last ${replayNamesMax} runs. To get the full string, which starts with q1:, run \`quorate replay ${text} --json\` there, or repeat the search with --json.`,
  );
};
