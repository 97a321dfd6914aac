// The real files that each disk starts with a copy of. They are only ever read, and only once in each thread.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { remembered } from "../modules/remembered.ts";

/** A name in a real folder. Links are followed. */
export interface Original {
  readonly name: string;
  readonly path: string;
  readonly isFolder: boolean;
  readonly size: number;
}

const originalAt = (folder: string, name: string): readonly Original[] => {
  const path = join(folder, name);
  try {
    const stats = statSync(path);
    return stats.isFile() || stats.isDirectory()
      ? [{ name, path, isFolder: stats.isDirectory(), size: stats.size }]
      : [];
  } catch {
    // A link that leads nowhere.
    return [];
  }
};

/** Access to the real files. Call its functions outside of any process. */
export interface Originals {
  list(folder: string): readonly Original[];
  read(path: string): Uint8Array;
}

export const originals: Originals = {
  list: remembered((folder: string) =>
    readdirSync(folder)
      .sort()
      .flatMap((name) => originalAt(folder, name)),
  ),
  read: remembered((path: string) => readFileSync(path)),
};

/** The folder of the package that a folder belongs to; the folder itself if there is none. */
export const packageFolderOf: (folder: string) => string = remembered((folder: string) => {
  for (let at = folder; dirname(at) !== at; at = dirname(at)) if (existsSync(join(at, "package.json"))) return at;
  return folder;
});
