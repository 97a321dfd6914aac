// A hand-in as files on the student's computer.
import { strToU8, type UnzipFileInfo, unzipSync, zipSync } from "fflate";
import { handInCharactersMax, handInFilesMax } from "../../../course/lab/exercises/hand-in-imports.ts";
import { declaredExercise } from "../../../course/textbook/exercise.setup.ts";
import { decodeText } from "../../../model/plain/text-encoding.ts";
import { type Assignment, type Files, handInNames, mainFileOf } from "./assignment.ts";

/** The file to download: the exercise's file, or a zip archive with one folder if the hand-in has several files. */
export const packed = (assignment: Assignment, files: Files): File => {
  const names = handInNames(assignment, files);
  if (names.length === 1) return new File([files[names[0]!]!], names[0]!);
  const entries = names.map((name) => [`${assignment.name}/${name}`, strToU8(files[name]!)]);
  return new File([zipSync(Object.fromEntries(entries)).slice()], `${assignment.name}.zip`);
};

export const isFileName = (name: string): boolean =>
  /^(?:[\p{L}\d_-]{1,40}\/){0,3}[\p{L}\d_][\p{L}\d_.-]{0,60}\.ts$/u.test(name);

export const fileNameRule = 'A name has letters, digits, "-" and "_", and ends in ".ts".';

const tooMany = `Open at most ${handInFilesMax} files at once.`;
const tooLarge = (name: string): Error => new Error(`${name} is larger than 1 MB. Open the .ts files of a hand-in.`);

const bytesOf = async (file: File): Promise<Uint8Array> => {
  if (file.size > handInCharactersMax) throw tooLarge(file.name);
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error(`${file.name} cannot be read. If it is a folder, open the files in it.`);
  });
  return new Uint8Array(buffer);
};

/** The files of an archive such as `packed` makes, without the folder that they share. macOS adds hidden ones. */
const unzipped = (name: string, archive: Uint8Array): readonly (readonly [string, Uint8Array])[] => {
  let bytes = 0;
  const filter = (entry: UnzipFileInfo): boolean => {
    bytes += entry.originalSize;
    return bytes <= handInCharactersMax && !/\/$|(?:^|\/)\./.test(entry.name);
  };
  let entries: [string, Uint8Array][];
  try {
    entries = Object.entries(unzipSync(archive, { filter }));
  } catch {
    throw new Error(`${name} is damaged, or is not a zip archive. Unpack it, and open its .ts files.`);
  }
  if (bytes > handInCharactersMax) throw tooLarge(name);
  if (entries.length === 0) throw new Error(`${name} is empty. Open the .ts files of a hand-in.`);
  const [folder = ""] = /^[^/]*\//.exec(entries[0]![0]) ?? [];
  const shared = entries.every(([path]) => path.startsWith(folder)) ? folder.length : 0;
  return entries.map(([path, content]) => [path.slice(shared), content]);
};

const contentsOf = async (file: File): Promise<readonly (readonly [string, Uint8Array])[]> =>
  /\.zip$/i.test(file.name) ? unzipped(file.name, await bytesOf(file)) : [[file.name, await bytesOf(file)]];

const decoded = (name: string, bytes: Uint8Array): string => {
  try {
    return decodeText(bytes);
  } catch (thrown) {
    throw new Error(`${name} is not a text file: ${(thrown as Error).message}, or open the .ts files of a hand-in.`);
  }
};

const textOf = (name: string, bytes: Uint8Array): string => {
  const text = decoded(name, bytes);
  if (/[^\P{Cc}\s]/u.test(text))
    throw new Error(`${name} is not a text file. Open the .ts files of a hand-in, or their zip archive.`);
  return text.replace(/\r\n?/g, "\n");
};

/** Browsers and course systems rename files, as in `raft (1).ts`, so the exercise that a file states counts too. */
const nameOf = (assignment: Assignment, name: string, text: string): string => {
  const declared = declaredExercise(text);
  if (declared === assignment.name) return mainFileOf(assignment);
  const found = [name, `${declared ?? ""}.ts`].find(isFileName);
  if (found === undefined) throw new Error(`${name} is not a hand-in, and can't be imported. ${fileNameRule}`);
  return found;
};

/** The texts of files that the user has chosen, by their names in the workspace. Throws a sentence for the user. */
export const unpacked = async (assignment: Assignment, chosen: readonly File[]): Promise<Files> => {
  if (chosen.length > handInFilesMax) throw new Error(tooMany);
  const contents = (await Promise.all(chosen.map(contentsOf))).flat();
  if (contents.length > handInFilesMax) throw new Error(tooMany);
  const texts = new Map<string, string>();
  for (const [given, bytes] of contents) {
    const text = textOf(given, bytes);
    const name = nameOf(assignment, given, text);
    if (texts.has(name)) throw new Error(`Two of these files would both become ${name}. Open only one of them.`);
    texts.set(name, text);
  }
  return Object.fromEntries(texts);
};
