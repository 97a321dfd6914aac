import { closeSync, existsSync, openSync, readSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { type Command, Option } from "commander";
import { findScenario } from "../../../../course/lab/index.ts";
import { lessonIdOf } from "../../../../course/lab/syllabus/lesson-links.ts";
import { lessons } from "../../../../course/lab/syllabus/lessons.ts";
import type { OwnLesson } from "../../../../course/lab/syllabus/show-lesson.ts";
import { findInCourse } from "../../../../course/search/find-in-course.ts";
import { traceFormat } from "../../../../model/index.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { codeVersion } from "../../../../tools/package/code-version.ts";
import type { Settings } from "../../../../tools/reports/reference-models.ts";
import { parseReplay, prepare, replayString } from "../../../../tools/simulator/index.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";
import { exerciseOption, type Finish, setOption } from "../../../options/common-options.ts";
import { portOption } from "../../../options/option-values.ts";
import { scenarioArgument } from "../../../options/scenario-argument.ts";
import { stopSignals } from "../../../process/signals.ts";
import { StopRequest } from "../../../process/stop-request.ts";
import { isReplayName, replayNamed } from "../../../terminal/replay-names.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { ownExercises } from "./exercise-files.ts";
import { isLessonPath, type OwnCourse, ownCourse } from "./own-lessons.ts";
import { siteFiles } from "./site-files.ts";
import { compileScenarioFile } from "./studio-modules.ts";
import { studioPort } from "./studio-port.ts";
import { startStudio, type UserFiles } from "./studio-server.ts";
import { isSystemArgument, systemTrace } from "./system-trace.ts";
import { writeSite } from "./write-site.ts";

/** Options of `quorate studio`. */
export interface StudioFlags {
  readonly port?: number;
  readonly set?: Settings;
  readonly exercise?: string;
  readonly out?: string;
  readonly lessons?: readonly string[];
  readonly exercises?: readonly string[];
  readonly json?: boolean;
}

/** The address (after `#`) at which the page opens, and the user's files that it needs. */
interface Start extends UserFiles {
  readonly hash: string;
}

const traceBytesMax = 400_000_000;
const headBytes = 4_096;

/** Compiles the file once now, so that its errors appear in the terminal. */
const fileStart = async (text: string, replay: string | undefined, exercise: string | undefined): Promise<Start> => {
  if (isSystemArgument(text)) {
    if (exercise !== undefined) throw usage(`--exercise is only for a hand-in, and ${text} is a system: leave it out.`);
    return { hash: "trace", trace: await systemTrace(text, replay) };
  }
  await compileScenarioFile(text, exercise);
  return { hash: replay ?? "file", scenario: () => compileScenarioFile(text, exercise) };
};

const replayStart = async (text: string, file: string | undefined, exercise: string | undefined): Promise<Start> => {
  const { scenario } = parseReplay(text);
  const isOfLab = findScenario(scenario) !== undefined;
  if (isOfLab && file !== undefined)
    throw usage(`this replay string is for scenario ${scenario}: leave out the file ${file}.`);
  if (isOfLab) return { hash: text };
  if (scenario.includes(" file:"))
    throw usage(
      "this replay string is of an upgrade: write its trace with `quorate replay … --trace FILE`, and open that.",
    );
  if (file !== undefined) return fileStart(file, text, exercise);
  throw usage("this replay string is for a run of your own file: pass its path too, `quorate studio STRING FILE.ts`.");
};

/** The first characters of a file, if they are ASCII in UTF-8 or UTF-16. */
const headOf = (path: string): string => {
  const head = Buffer.alloc(headBytes);
  try {
    const file = openSync(path, "r");
    readSync(file, head);
    closeSync(file);
  } catch (thrown) {
    throw usage(`${path} cannot be read: ${(thrown as Error).message}.`);
  }
  return head.toString("latin1").replaceAll("\0", "");
};

/** The page reads the trace, and names a damaged line. */
const traceStart = (path: string): Start => {
  const stats = statSync(path);
  if (stats.size > traceBytesMax)
    throw usage(`${path} is larger than ${traceBytesMax / 1e6} MB: open a file with its first lines instead.`);
  if (!stats.isFile() || !headOf(path).includes(traceFormat))
    throw usage(`${path} is not a trace: give a file that --trace FILE wrote, or a .ts file that exports a scenario.`);
  return { hash: "trace", trace: path };
};

/** A start address that shows the first random run of a scenario, with the parameters from `--set`. */
const startWith = (id: string | undefined, file: string | undefined, set: Settings): Start => {
  const scenario = id === undefined || file !== undefined ? undefined : findScenario(id);
  if (id === undefined || scenario === undefined)
    throw usage(
      "--set needs the id of a scenario of the lab, as in `quorate studio consensus/paxos --set n=5`. For a file or a replay string, change the parameters in the page.",
    );
  const { model, parameters: values, dials } = prepare(scenario, set);
  const all: { readonly [name: string]: unknown } = { ...dials, ...values };
  const parameters = Object.fromEntries(Object.keys(set).map((name) => [name, all[name] as number | string | boolean]));
  const source = { kind: "seed", seed: 1, edits: [] } as const;
  return { hash: replayString({ scenario: id, code: codeVersion(), model, parameters, source }) };
};

const suggestionsMax = 3;

const didYouMean = (ids: readonly string[]): string =>
  ids.length === 0 ? "" : ` Did you mean ${ids.slice(0, suggestionsMax).join(" or ")}?`;

/** `lesson/ID`, or `lesson/NUMBER` from a link without an id. A step and a mode may follow, which the page checks. */
const lessonStart = (text: string, own: readonly OwnLesson[]): Start => {
  const [, name = "", ...rest] = text.split("/");
  if (name === "") return { hash: "lessons" };
  const lesson = [...lessons, ...own].find(({ id }) => id === lessonIdOf(name));
  if (lesson !== undefined) return { hash: ["lesson", lesson.id, ...rest].join("/") };
  const meant = findInCourse(name).lessons.map(({ id }) => `lesson/${id}`);
  throw usage(`there is no lesson ${quoteBack(name)}.${didYouMean(meant)} \`quorate lab lessons\` lists them all.`);
};

const startOf = async (
  text: string | undefined,
  file: string | undefined,
  own: readonly OwnLesson[],
  exercise: string | undefined,
): Promise<Start> => {
  if (text === undefined)
    return { hash: own.length === 0 ? "" : own.length === 1 ? `lesson/${own[0]!.id}` : "lessons" };
  if (text.startsWith("q1:") || isReplayName(text)) return replayStart(replayNamed(text.trim()), file, exercise);
  if (file !== undefined)
    throw usage("a second argument is only for a replay string: `quorate studio STRING FILE.ts`.");
  if (findScenario(text) !== undefined) return { hash: text };
  const reference = scenarioArgument(text);
  if (reference.kind === "file" && isModulePath(reference.path)) return fileStart(text, undefined, exercise);
  // `lessons` means the lesson pages even if a folder of that name exists, as it may in a course's directory.
  const isFile = existsSync(text) && !statSync(text).isDirectory();
  if (!isFile && /^lessons?(?:\/[^.]*)?$/.test(text)) return lessonStart(text, own);
  if (!isFile && /^exercises?(?:\/[a-z\d-]*)?$/.test(text)) return { hash: text };
  if (existsSync(text)) return traceStart(text);
  const found = findInCourse(reference.kind === "file" || text.includes(".") ? "" : text);
  const meant = [...found.lessons.map(({ id }) => `lesson/${id}`), ...found.scenarios.map(({ id }) => id)];
  throw usage(
    `${quoteBack(text)} is not a scenario of the lab, a replay string or a file.${didYouMean(meant)} \`quorate lab\` lists the scenarios.`,
  );
};

/** Writes the static site. The site contains all pages, so arguments that select a single page are refused. */
const writeStudio = async (
  text: string | undefined,
  out: string,
  own: OwnCourse,
  { port, set, json }: StudioFlags,
): Promise<void> => {
  if (port !== undefined) throw usage("--out writes files and starts no server: leave out --port.");
  if (text !== undefined || set !== undefined)
    throw usage(
      `--out writes the whole studio: leave out ${text === undefined ? "--set" : quoteBack(text)}. A link selects a page of it, such as index.html#consensus/paxos.`,
    );
  const files = await siteFiles(own);
  writeSite(out, files);
  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0);
  if (json === true) return printJson({ directory: resolve(out), files: [...files.keys()], bytes });
  print(`Wrote the studio to ${out}: ${files.size} files, ${(bytes / 1e6).toFixed(1)} MB.`);
  for (const { id } of own.lessons) print(`Your lesson is at index.html#lesson/${id}`);
  if (own.modules.size > 0) print("The site has the compiled code of your lesson files, for their playgrounds.");
  for (const { exercise } of own.exercises) print(`Your exercise is at index.html#exercise/${exercise.name}`);
  if (own.exercises.length > 0)
    print("The site has the compiled code of your exercise files, so keep solutions out of them.");
  print("Copy that directory to any web server, and open its address.");
};

/** Without `port`, a free port stands in for the usual one. */
const listenOn = async (port: number | undefined, files: UserFiles) => {
  try {
    return { ...(await startStudio(port ?? studioPort, files)), isFallback: false };
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== "EADDRINUSE") throw thrown;
    if (port !== undefined) throw usage(`port ${port} is in use: name another one with --port.`);
    return { ...(await startStudio(0, files)), isFallback: true };
  }
};

const serveStudio = async ({ hash, ...files }: Start, { port, json }: StudioFlags): Promise<void> => {
  const { url, server, isFallback } = await listenOn(port, files);
  using stop = new StopRequest(stopSignals);
  const address = hash === "" ? url : `${url}#${hash}`;
  if (json === true) printJson({ url: address });
  else print(`The studio is at ${address}\nStop it with Ctrl-C.`);
  if (json !== true && isFallback)
    print(`Port ${studioPort} is in use. Browsers save progress and files for each port.`);
  await stop.received;
  server.closeAllConnections();
  server.close();
};

const studio = async (first: string | undefined, second: string | undefined, flags: StudioFlags): Promise<number> => {
  const { out, set, lessons: paths = [] } = flags;
  const named = [first ?? [], second ?? []].flat();
  const [text, file] = named.filter((one) => !isLessonPath(one));
  if (flags.exercise !== undefined && !isModulePath(file ?? text ?? ""))
    throw usage("--exercise is only for a hand-in: give its path, or leave the option out.");
  const own = await ownCourse([...named.filter(isLessonPath), ...paths], await ownExercises(flags.exercises ?? []));
  if (out !== undefined) await writeStudio(text, out, own, flags);
  else {
    const start =
      set === undefined ? await startOf(text, file, own.lessons, flags.exercise) : startWith(text, file, set);
    await serveStudio({ ...start, course: own }, flags);
  }
  return 0;
};

export const declareStudio = (command: Command, finish: Finish): void => {
  command
    .description(
      "Serves a web page on this machine. It shows a lesson, a scenario of the lab or of your own file, the run of a replay string, or a trace file as a space-time diagram.",
    )
    .argument(
      "[ID|FILE|STRING]",
      "a lesson as lesson/ID, an exercise as exercise/NAME, a scenario, a scenario file, a system of programs, a hand-in, a trace file, or a replay string or its short name; without it, the course",
    )
    .argument("[FILE]", "the scenario file that the replay string is of")
    .addOption(
      new Option("--port <N>", `port to listen on; 0: any free one (default: ${studioPort} if it is free)`).argParser(
        portOption,
      ),
    )
    .addOption(setOption())
    .addOption(exerciseOption())
    .option("--lessons <FILE...>", "add your own lessons; one file named *.lesson.ts can also be the argument")
    .option("--exercises <FILE...>", "add your own exercises, which students then solve in the page")
    .option("--out <DIR>", "write the studio as a static site, instead of serving it")
    .option("--json", "print JSON")
    .action(async (text, file, flags) => finish(await studio(text, file, flags)));
};
