// Checks the `standIns` of a system and of its hosts against the real files, before the first run.
import { realpathSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { UsageError } from "../tools/simulator/index.ts";
import type { StandIn } from "./process/machine-site.ts";
import type { System } from "./system.ts";

const fileAt = (path: string): string | undefined => {
  try {
    return statSync(path).isFile() ? realpathSync(path) : undefined;
  } catch {
    return undefined;
  }
};

/** The stand-ins that a host declares, or without `host`, the system. Throws UsageError for a missing file. */
export const standInsOf = (declared: System["standIns"], folder: string, host?: string): ReadonlyMap<string, StandIn> =>
  new Map(
    Object.entries(declared ?? {}).map(([specifier, given]) => {
      const label = host === undefined ? specifier : `${specifier} on ${host}`;
      const path = fileAt(resolve(folder, given));
      if (path !== undefined) return [specifier, { path, label }];
      throw new UsageError(
        `the stand-in for ${label} is ${given}, but there is no file ${resolve(folder, given)}: give its path relative to the system's file, with the extension`,
      );
    }),
  );
