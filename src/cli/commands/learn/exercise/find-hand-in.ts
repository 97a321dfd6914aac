import { statSync } from "node:fs";
import { basename, dirname, relative, resolve, sep } from "node:path";
import type { Imports, Result } from "../../../../course/grading/grade.ts";
import { findExercise } from "../../../../course/lab/exercises/index.ts";
import { declaredExercise, type Exercise } from "../../../../course/textbook/exercise.setup.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { errorText } from "../../../../service/host/error-text.ts";
import { CliError } from "../../../../tools/errors/cli-error.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { type Assembly, assemble } from "./assemble-hand-in.ts";
import {
  fileOnDisk,
  filesBelow,
  isArchive,
  isOfInterest,
  type StudentFile,
  SubmissionError,
  type Unpacked,
  Uploads,
  unpack,
} from "./student-files.ts";
import {
  mayBeOwnScheme,
  studentsInPath,
  uploadedName,
  uploadedStem,
  uploaderOf,
  withoutOnlineTexts,
} from "./upload-names.ts";

export interface HandIn {
  readonly kind: "hand-in";
  readonly file: string;
  readonly source: string;
  readonly exercise: Exercise;
  /** If its files are packed or renamed: their texts by the names that it expects, its own first. */
  readonly copy?: Assembly["files"];
}

/** What a path on the command line turned out to be. */
export type Entry = (HandIn | { readonly kind: "refused"; readonly file: string; readonly refusal: Result }) & {
  readonly remarks?: Pick<Imports, "uploads" | "choice" | "unopened">;
};

const exerciseLine = (name = "NAME"): string => `\`export const exercise = "${name}";\``;
const namesShownMax = 4;
const handInsComparedMax = 32;

const refused = (file: string, why: string): Entry => ({
  kind: "refused",
  file,
  refusal: { outcome: "violated", summary: `${file} is not a valid hand-in: ${why}` },
});

const undecided = (file: string, summary: string): Entry => ({
  kind: "refused",
  file,
  refusal: { outcome: "unknown", summary },
});

const entryOfFile = (file: string, { path: source, read }: StudentFile, wanted: Exercise | undefined): Entry => {
  const text = read();
  if (text === undefined) return refused(file, "it is larger than 1 MB");
  const name = declaredExercise(text);
  if (name === undefined) return refused(file, `it lacks the line ${exerciseLine()} of its starting file`);
  if (wanted !== undefined && name !== wanted.name)
    return refused(file, `it solves ${findExercise(name)?.name ?? quoteBack(name)}, not ${wanted.name}`);
  const exercise = wanted ?? findExercise(name);
  if (exercise !== undefined) return { kind: "hand-in", file, source, exercise };
  return refused(file, `the course has no exercise ${quoteBack(name)}. For a teacher's own, add --exercise FILE`);
};

/** Students get the teacher's file, which has the line of a hand-in within the text of its starting file. */
const definesExercise = /\bdefineExercise\s*[(<]/;

interface Found {
  readonly main: StudentFile;
  readonly exercise: Exercise;
}

const handInsAmong = (files: readonly StudentFile[], wanted: Exercise | undefined): readonly Found[] =>
  files.flatMap((main) => {
    const entry = isArchive(main.path) || !main.mayBeHandIn() ? undefined : entryOfFile(main.path, main, wanted);
    const isHandIn = entry?.kind === "hand-in" && !definesExercise.test(main.read()!);
    return isHandIn ? [{ main, exercise: entry.exercise }] : [];
  });

const buildFolders = ["dist", "build", "out"];

/** Without comments and what a formatter changes. A student's name or another release's comments are no work. */
const bareCode = (text: string): string =>
  text.replace(/\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g, "").replace(/[\s"';,()]/g, "");

const isWritten = ({ main, exercise }: Found): boolean => bareCode(main.read()!) !== bareCode(exercise.starter);

/** Leaves out untouched starting files, and then what a compiler has written, unless nothing else remains. */
const ownWork = (found: readonly Found[], top: string): readonly Found[] => {
  const written = found.some(isWritten) ? found.filter(isWritten) : found;
  const hasSource = (path: string): boolean =>
    /js$/.test(path) && written.some(({ main }) => basename(main.path) === basename(path).replace(/js$/, "ts"));
  const isInBuildFolder = (path: string): boolean =>
    relative(top, path)
      .split(sep)
      .some((part) => buildFolders.includes(part));
  const sources = written.filter(({ main }) => !isInBuildFolder(main.path) && !hasSource(main.path));
  return sources.length > 0 ? sources : written;
};

type Assembled = Found & Assembly;

/** Of several hand-ins, the one that no other imports. Copies count as one, if the files that they import are equal too. */
const outermostOf = (all: readonly Assembled[]): Assembled | undefined => {
  if (all.length === 1) return all[0];
  const imported = new Set(all.flatMap((one) => one.imported));
  const outer = all.filter(({ main }) => !imported.has(main.path));
  return new Set(outer.map(({ files }) => JSON.stringify([...files.values()]))).size === 1 ? outer[0] : undefined;
};

/** The files of one student. */
interface Submission {
  /** The path on the command line. */
  readonly file: string;
  /** What messages call the files, and the folder from which they name each one. */
  readonly title: string;
  readonly top: string;
  readonly files: readonly StudentFile[];
  /** Further files that a hand-in may import. */
  readonly others?: readonly StudentFile[];
  /** What else to do about a missing import. */
  readonly advice?: string;
  /** The result if no file is a hand-in. */
  readonly withoutHandIn: () => Entry;
}

const shownNames = (files: readonly { readonly path: string }[], top: string): readonly string[] => [
  ...files.slice(0, namesShownMax).map(({ path }) => relative(top, path) || basename(path)),
  ...(files.length > namesShownMax ? ["…"] : []),
];

const ambiguous = ({ file, title, top }: Submission, found: readonly Found[]): Entry => {
  const listed = shownNames(
    found.map(({ main }) => main),
    top,
  ).join(", ");
  const isMixed = found.some(({ exercise }) => exercise !== found[0]!.exercise);
  const forClass = isArchive(file) ? "unpack it, and name each student's files" : "give one folder for each student";
  const remedy = isMixed ? "add --exercise NAME" : forClass;
  return undecided(file, `${title} has ${found.length} hand-ins (${listed}): name the one to grade, or ${remedy}`);
};

/** Whether hand-ins or archives lie under the names of several students, as in a platform's download of a class. */
const isOfSeveralStudents = ({ top }: Submission, found: readonly Found[], files: readonly StudentFile[]): boolean => {
  const handedIn = [...found.map(({ main }) => main), ...files.filter(({ path }) => isArchive(path))];
  return new Set(handedIn.flatMap(({ path }) => studentsInPath(relative(top, path)).slice(0, 1))).size > 1;
};

/** What a teacher must know to doubt a choice. A file with the exercise's name may only lack its line. */
const remarksOn = (
  { main, imported, exercise }: Assembled,
  handIns: readonly Found[],
  { files, failures }: Unpacked,
  top: string,
): NonNullable<Entry["remarks"]> => {
  const mayBeWork = (file: StudentFile): boolean =>
    handIns.some((one) => one.main === file) || (!isArchive(file.path) && uploadedStem(file.path) === exercise.name);
  const others = files.filter((file) => file !== main && !imported.includes(file.path) && mayBeWork(file));
  return {
    ...(others.length > 0 && { choice: { graded: relative(top, main.path), passedOver: shownNames(others, top) } }),
    ...(failures.length > 0 && { unopened: shownNames(failures, top) }),
  };
};

/** Every hand-in counts, also a packed one. A choice between different ones that a student has written is left to the teacher. */
const entryOfSubmission = async (submission: Submission, wanted: Exercise | undefined): Promise<Entry> => {
  const { file, title, top, others = [], advice = "" } = submission;
  const unpacked = unpack(submission.files);
  const { files, failures } = unpacked;
  const everyHandIn = handInsAmong(files, wanted);
  if (isOfSeveralStudents(submission, everyHandIn, files)) {
    const remedy = isArchive(file) ? "unpack it, and name each student's files" : "name each student's files";
    return undecided(file, `${title} has the files of several students: ${remedy}`);
  }
  const found = ownWork(everyHandIn, top);
  if (found.length > handInsComparedMax) return ambiguous(submission, found);
  if (failures[0] !== undefined && !found.some(isWritten)) return undecided(file, failures[0].why);
  if (found.length === 0) return submission.withoutHandIn();
  const all: Assembled[] = [];
  for (const one of found) all.push({ ...one, ...(await assemble(one.main, [...files, ...others], one.exercise)) });
  const chosen = outermostOf(all);
  if (chosen === undefined) return ambiguous(submission, found);
  const { main, exercise, gap, isInPlace } = chosen;
  if (gap !== undefined) return undecided(file, `${main.path} can't be assembled: ${gap}${advice}`);
  const remarks = remarksOn(chosen, everyHandIn, unpacked, top);
  return { kind: "hand-in", file, source: main.path, exercise, remarks, ...(!isInPlace && { copy: chosen.files }) };
};

const entryOfPath = async (
  file: string,
  wanted: Exercise | undefined,
  named: readonly string[],
  uploads: Uploads,
): Promise<Entry> => {
  const stats = statSync(file);
  const emptyAs = (kind: string) => (): Entry =>
    refused(file, `no file in this ${kind} has the line ${exerciseLine(wanted?.name)}`);
  const whole = { file, title: file, top: file };
  if (stats.isDirectory())
    return entryOfSubmission({ ...whole, files: filesBelow(file), withoutHandIn: emptyAs("folder") }, wanted);
  if (!stats.isFile()) return refused(file, "it is not a file");
  const alone = isArchive(file) ? emptyAs("archive") : (): Entry => entryOfFile(file, fileOnDisk(file), wanted);
  if (uploaderOf(file) !== undefined) {
    const isSure = uploads.studentOf(file) !== undefined;
    const advice = isSure ? "" : ". If the files beside it are the same student's, name their folder";
    const ofStudent = { file, advice, title: `the student of ${file}`, top: dirname(file), withoutHandIn: alone };
    const all = uploads.filesOfStudent(file);
    const isNamed = ({ path }: StudentFile): boolean => named.some((one) => resolve(one) === resolve(path));
    return entryOfSubmission(
      { ...ofStudent, files: all.filter(isNamed), others: all.filter((one) => !isNamed(one)) },
      wanted,
    );
  }
  if (!isArchive(file)) return alone();
  return entryOfSubmission({ ...whole, files: [fileOnDisk(file)], withoutHandIn: alone }, wanted);
};

/**
 * Finds the hand-in that a path names: the file itself, or the one among a student's files. Of the files that a platform
 * has named after the student, only `named` can be the hand-in, and the others only its imports. It runs no code.
 */
export const findHandIn = async (
  path: string,
  wanted: Exercise | undefined,
  uploads: Uploads = new Uploads(),
  named: readonly string[] = [path],
): Promise<Entry> => {
  try {
    return await entryOfPath(path, wanted, named, uploads);
  } catch (thrown) {
    if (thrown instanceof SubmissionError) return undecided(path, thrown.message);
    if (thrown instanceof CliError) return refused(path, thrown.message);
    return refused(path, `it cannot be read: ${errorText(thrown)}`);
  }
};

/** Whether files that look like one student's uploads are hand-ins of one exercise under different names, as a class's are. */
const isClass = async (group: readonly string[], wanted: Exercise | undefined, uploads: Uploads): Promise<boolean> => {
  if (group.length === 1 || !mayBeOwnScheme(group[0]!)) return false;
  const stems = new Map<string, string>();
  for (const path of group) {
    const entry = await findHandIn(path, wanted, uploads);
    if (entry.kind !== "hand-in") continue;
    const stem = uploadedStem(path);
    // One student's archive seldom has the name of the file in it.
    const kind = `${entry.exercise.name} ${isArchive(path)}`;
    if ((stems.get(kind) ?? stem) !== stem) return true;
    stems.set(kind, stem);
  }
  return false;
};

const entryOfGroup = async (
  group: readonly string[],
  wanted: Exercise | undefined,
  uploads: Uploads,
): Promise<Entry> => {
  // Without a hand-in, the first file gives the reason. That should be no receipt or report.
  const first = group.find((path) => isModulePath(uploadedName(path)) || isArchive(path)) ?? group[0]!;
  const entry = await findHandIn(first, wanted, uploads, group);
  const isSource = (path: string): boolean => entry.kind === "hand-in" && resolve(path) === resolve(entry.source);
  const remarks = { ...entry.remarks, ...(group.length > 1 && { uploads: group.map((path) => basename(path)) }) };
  return { ...entry, file: group.find(isSource) ?? entry.file, remarks };
};

/** A report or a photo can't be a hand-in, and so stays with the first file. */
const apart = (group: readonly string[]): readonly (readonly string[])[] => {
  const [first, ...others] = group.filter(isOfInterest);
  return [[first!, ...group.filter((path) => !isOfInterest(path))], ...others.map((path) => [path])];
};

/** One entry for each path, but only one for all the files that a platform has named after one student. */
export const findHandIns = async (
  paths: readonly string[],
  wanted: Exercise | undefined,
): Promise<readonly Entry[]> => {
  const uploads = new Uploads();
  const groups = Map.groupBy(withoutOnlineTexts(paths), (path, at) => uploads.studentOf(path) ?? at);
  const entries: Entry[] = [];
  for (const group of groups.values()) {
    const students = (await isClass(group, wanted, uploads)) ? apart(group) : [group];
    for (const files of students) entries.push(await entryOfGroup(files, wanted, uploads));
  }
  return entries;
};
