// The real files that each disk starts with a copy of. They are only ever read, and only once in each thread.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

/** A name in a real folder. Links are followed. */
export interface Original {
  readonly name: string;
  readonly path: string;
  readonly isFolder: boolean;
  readonly size: number;
}

const cached = <Value>(compute: (path: string) => Value): ((path: string) => Value) => {
  const known = new Map<string, Value>();
  return (path) => known.get(path) ?? known.set(path, compute(path)).get(path)!;
};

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
  list: cached((folder) =>
    readdirSync(folder)
      .sort()
      .flatMap((name) => originalAt(folder, name)),
  ),
  read: cached((path) => readFileSync(path)),
};

/** The folder of the package that a folder belongs to; the folder itself if there is none. */
export const packageFolderOf: (folder: string) => string = cached((folder) => {
  for (let at = folder; dirname(at) !== at; at = dirname(at)) if (existsSync(join(at, "package.json"))) return at;
  return folder;
});
