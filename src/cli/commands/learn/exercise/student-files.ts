// The files that one student has handed in: in a folder, in a zip archive, or among those of the class.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { type UnzipFileInfo, unzipSync } from "fflate";
import {
  decodeHandIn,
  handInBytesMax,
  handInText,
  mayBeHandIn,
  mayStateExercise,
} from "../../../../course/hand-ins/hand-in-text.ts";
import { renamedAmong, uploaderOf } from "./upload-names.ts";

export interface StudentFile {
  /** Within an archive, it continues the archive's path. */
  readonly path: string;
  readonly isOnDisk: boolean;
  /** Whether a platform has surely named it after its student. */
  readonly isRenamed?: boolean;
  readonly mayBeHandIn: () => boolean;
  /** Undefined if the file is too large for a hand-in. Throws if it is not text. */
  readonly read: () => string | undefined;
}

/** The files may contain a hand-in, but it can't be taken from them. The message says why, and what to do. */
export class SubmissionError extends Error {
  override readonly name: string = "SubmissionError";
  readonly code = "SUBMISSION";
}

const entriesMax = 10_000;
const archiveBytesMax = 100_000_000;
const unpackedBytesMax = 32_000_000;

/** Editors leave copies such as `raft.ts~` and `raft.ts.bak`, and some upload forms accept only `.txt`. */
const sourceName = /\.(?:[cm]?[jt]s|txt)$/i;

export const isArchive = (path: string): boolean => /\.(?:zip|7z|rar|tar|tgz|tar\.\w+)$/i.test(path);

export const isOfInterest = (name: string): boolean => sourceName.test(name) || isArchive(name);

/** A repository may have the tarball from which it installs this package. */
const isSkipped = (name: string): boolean =>
  name.startsWith(".") || name === "node_modules" || /^quorate-\d.*\.tgz$/.test(name);

export const fileOnDisk = (path: string, isRenamed = false): StudentFile => ({
  path,
  isOnDisk: true,
  isRenamed,
  mayBeHandIn: () => mayBeHandIn(path),
  read: () => (statSync(path).size > handInBytesMax ? undefined : handInText(path)),
});

/** The source files and archives below a folder. It leaves out links, which may lead to another student's. */
export const filesBelow = (top: string): readonly StudentFile[] => {
  const folders = [top];
  const files: StudentFile[] = [];
  let count = 0;
  for (const folder of folders) {
    const entries = readdirSync(folder, { withFileTypes: true });
    count += entries.length;
    if (count > entriesMax) throw new SubmissionError(`${top} has too many files to search: name the hand-in itself`);
    const renamed = renamedAmong(entries.map(({ name }) => name));
    for (const entry of entries.filter(({ name }) => !isSkipped(name))) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else if (entry.isFile() && isOfInterest(entry.name)) files.push(fileOnDisk(path, renamed.has(entry.name)));
    }
  }
  return files.sort((a, b) => (a.path < b.path ? -1 : 1));
};

/** The files that a platform has surely named after their students. A class is large, so each folder is read once. */
export class Uploads {
  readonly #byFolder = new Map<string, ReadonlyMap<string | undefined, readonly string[]>>();

  #namesOfStudent(path: string): readonly string[] | undefined {
    const uploader = statSync(path).isFile() ? uploaderOf(path) : undefined;
    if (uploader === undefined) return undefined;
    const folder = dirname(path);
    if (!this.#byFolder.has(folder)) {
      const byStudent = Map.groupBy(renamedAmong(readdirSync(folder)), (name) => uploaderOf(join(folder, name)));
      this.#byFolder.set(folder, byStudent);
    }
    return this.#byFolder.get(folder)!.get(uploader);
  }

  /** Equal for the files of one student. Undefined for other files. */
  studentOf(path: string): string | undefined {
    return this.#namesOfStudent(path) && uploaderOf(path);
  }

  /** The source files and archives beside `path` that surely belong to the same student, or else that file alone. */
  filesOfStudent(path: string): readonly StudentFile[] {
    const names = this.#namesOfStudent(path);
    if (names === undefined) return [fileOnDisk(path)];
    return names
      .flatMap((name) => (isOfInterest(name) ? join(dirname(path), name) : []))
      .filter((one) => statSync(one).isFile())
      .sort()
      .map((one) => fileOnDisk(one, true));
  }
}

/** Some programs on Windows separate folders by a backslash. */
const partsOfName = (name: string): readonly string[] => name.split(/[/\\]/).filter((part) => part !== ".");

/** The source files in a zip archive, and the archives in it, which stay packed. It writes nothing to the disk. */
const filesInArchive = ({ path, isOnDisk }: StudentFile): readonly StudentFile[] => {
  const refuse = (why: string): never => {
    throw new SubmissionError(`${path} ${why}: unpack it, and name its folder`);
  };
  if (!isOnDisk)
    throw new SubmissionError(`${path} is an archive within an archive: unpack the outer one, and name its folder`);
  if (!/\.zip$/i.test(path)) refuse("is an archive, but not a zip archive");
  if (statSync(path).size > archiveBytesMax) refuse("is an archive of more than 100 MB");
  const names: string[] = [];
  let bytes = 0;
  const filter = ({ name, originalSize }: UnzipFileInfo): boolean => {
    if (!isOfInterest(name) || partsOfName(name).some(isSkipped)) return false;
    if (names.push(name) > entriesMax) refuse("has too many files to search");
    if (isArchive(name) || originalSize > handInBytesMax) return false;
    bytes += originalSize;
    return bytes <= unpackedBytesMax || refuse("has more than 32 MB of source files");
  };
  try {
    const contents = new Map(Object.entries(unzipSync(readFileSync(path), { filter })));
    return names.sort().map((name) => ({
      path: join(path, ...partsOfName(name)),
      isOnDisk: false,
      mayBeHandIn: () => contents.has(name) && mayStateExercise(contents.get(name)!),
      read: () => (contents.has(name) ? decodeHandIn(name, contents.get(name)!) : undefined),
    }));
  } catch (thrown) {
    if (thrown instanceof SubmissionError) throw thrown;
    return refuse("is damaged or encrypted, or is not a zip archive");
  }
};

/** A student's files with the contents of all archives among them, and why each other archive stayed packed. */
export interface Unpacked {
  readonly files: readonly StudentFile[];
  readonly failures: readonly { readonly path: string; readonly why: string }[];
}

const archivesMax = 32;

export const unpack = (loose: readonly StudentFile[]): Unpacked => {
  const files = [...loose];
  const failures: Unpacked["failures"][number][] = [];
  let opened = 0;
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!isArchive(file.path)) continue;
    if (file.isOnDisk && ++opened > archivesMax)
      throw new SubmissionError(`${file.path} is one of more than ${archivesMax} archives: name the hand-in itself`);
    try {
      files.push(...filesInArchive(file));
    } catch (thrown) {
      if (!(thrown instanceof SubmissionError)) throw thrown;
      failures.push({ path: file.path, why: thrown.message });
    }
  }
  return { files, failures };
};
