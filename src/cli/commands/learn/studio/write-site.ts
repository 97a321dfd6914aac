// Writes the static site into a directory that may hold other files, and an earlier version of the site.
import { createHash } from "node:crypto";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, posix } from "node:path";
import { isObject } from "../../../../model/arguments/check-argument.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { writeFailure } from "../../../options/output-file.ts";
import type { SiteFiles } from "./site-files.ts";

/**
 * The name of the manifest, which lists the files that the command wrote, each with its hash. The command never
 * replaces or removes any other file.
 */
const manifestName = "quorate-site.json";

type Hashes = ReadonlyMap<string, unknown>;

/** The manifest may have been edited, so its paths count only if they could be those of a site. */
const sitePath = /^(?:index\.html|quorate-[0-9a-f]+(?:\/[\w-][\w.-]*)+)$/;

/** Git may change the line endings of a site that is kept in a repository. */
const hashOf = (text: string): string => createHash("sha256").update(text.replaceAll("\r", "")).digest("hex");

/** The hash of a file; undefined if there is none, and null if it is a directory or a link. */
const hashAt = (path: string): string | null | undefined => {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  return stats.isFile() ? hashOf(readFileSync(path, "utf8")) : null;
};

const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};

const readManifest = (directory: string): Hashes => {
  const path = join(directory, manifestName);
  const hash = hashAt(path);
  if (hash === undefined) return new Map();
  const manifest = hash === null ? undefined : parsed(readFileSync(path, "utf8"));
  if (!isObject(manifest) || !isObject(manifest["files"]))
    throw usage(`${path} is not the list of files that quorate writes: remove it, or choose another directory.`);
  return new Map(Object.entries(manifest["files"]).filter(([name]) => sitePath.test(name)));
};

const refuseForeignFiles = (directory: string, files: SiteFiles, written: Hashes): void => {
  for (const [name, text] of files) {
    const hash = hashAt(join(directory, name));
    if (hash === undefined || hash === hashOf(text) || (hash !== null && hash === written.get(name))) continue;
    const cause = written.has(name) ? "was changed after quorate wrote it" : "exists, and quorate did not write it";
    throw usage(`${join(directory, name)} ${cause}: move it away, or choose another directory. Nothing was written.`);
  }
};

/**
 * Writes a file under a temporary name and then renames it. The next run would mistake a half-written file for one of
 * the user's, because its hash would not match the manifest.
 */
const writeWhole = (path: string, text: string): void => {
  const unfinished = `${path}.${process.pid}.part`;
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(unfinished, text);
    renameSync(unfinished, path);
  } finally {
    rmSync(unfinished, { force: true });
  }
};

/** Removes the unchanged files of an earlier version, and the folders that this empties. */
const removeOutdated = (directory: string, files: SiteFiles, written: Hashes): void => {
  for (const [name, hash] of written) {
    if (files.has(name) || hash === null || hashAt(join(directory, name)) !== hash) continue;
    rmSync(join(directory, name));
    for (let folder = posix.dirname(name); folder !== "."; folder = posix.dirname(folder))
      if (readdirSync(join(directory, folder)).length === 0) rmdirSync(join(directory, folder));
  }
};

/**
 * Writes the site, and creates the directory if necessary.
 *
 * @throws CliError if that would overwrite a file of the user, or if the directory cannot be written.
 */
export const writeSite = (directory: string, files: SiteFiles): void => {
  if (directory.trim() === "") throw usage("the path after --out is empty: name a directory, such as --out site.");
  if (existsSync(directory) && !statSync(directory).isDirectory())
    throw usage(`${directory} is not a directory: --out needs a directory for the site's files.`);
  try {
    const written = readManifest(directory);
    refuseForeignFiles(directory, files, written);
    for (const [name, text] of files) writeWhole(join(directory, name), text);
    removeOutdated(directory, files, written);
    const hashes = Object.fromEntries([...files].map(([name, text]) => [name, hashOf(text)]));
    writeWhole(join(directory, manifestName), `${JSON.stringify({ files: hashes }, null, 2)}\n`);
  } catch (thrown) {
    const isOfSystem = (thrown as NodeJS.ErrnoException).syscall !== undefined;
    throw isOfSystem ? writeFailure(directory, thrown, "Choose a directory that you may write to.") : thrown;
  }
};
