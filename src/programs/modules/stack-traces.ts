// Stack traces as the program would have them on Node: with its own lines, and without the simulator's frames.
import { SourceMap } from "node:module";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { builtFile } from "../../tools/package/built-files.ts";
import { builtMapOf } from "../../tools/user-files/built-map.ts";
import { isUsersFile } from "../../tools/user-files/library-imports.ts";
import { isInPackage } from "../../tools/user-files/module-path.ts";
import { isNodeError } from "../node/node-internals.ts";
import { current, outside, perProcess } from "../process/simulated-process.ts";
import { remembered } from "./remembered.ts";

const ownFolder = fileURLToPath(builtFile(""));
const ownUrl = builtFile("").href;

interface Script {
  readonly path: string;
  /** The text of its source map, until a stack trace needs it. */
  map: string | SourceMap | undefined;
}

const scripts = new Map<string, Script>();

/**
 * Registers a compiled file, and returns the name for its script. A changed file gets a name that doesn't exist, since
 * `assert` would otherwise quote the wrong line of the original.
 */
export const scriptNameOf = (path: string, map: string | undefined): string => {
  const name = map === undefined ? path : `${path}?compiled`;
  scripts.set(name, { path, map });
  return name;
};

type Place = readonly [path: string, line: number, column: number];

const entryOf = (map: SourceMap | undefined, frame: NodeJS.CallSite): Place | undefined => {
  const entry = map?.findEntry(frame.getLineNumber()! - 1, frame.getColumnNumber()! - 1);
  return entry !== undefined && "originalLine" in entry
    ? [entry.originalSource, entry.originalLine + 1, entry.originalColumn + 1]
    : undefined;
};

const movedTo = (frame: NodeJS.CallSite, [path, line, column]: Place): NodeJS.CallSite => {
  const before = [frame.getScriptNameOrSourceURL(), frame.getLineNumber(), frame.getColumnNumber()].join(":");
  const moved = {
    getFileName: () => path,
    getScriptNameOrSourceURL: () => path,
    getLineNumber: () => line,
    getColumnNumber: () => column,
    toString: () => String(frame).replace(before, () => `${path}:${line}:${column}`),
  };
  return new Proxy(frame, {
    get: (_, name) => (Object.hasOwn(moved, name) ? Reflect.get(moved, name) : Reflect.get(frame, name)?.bind(frame)),
  });
};

/** A frame with the path, line and column of the program's file, as Node's own frame would have them. */
const inFile = (frame: NodeJS.CallSite): NodeJS.CallSite => {
  const script = scripts.get(frame.getFileName() ?? "");
  if (script?.map === undefined) return frame;
  if (typeof script.map === "string") script.map = new SourceMap(JSON.parse(script.map));
  const [, line = frame.getLineNumber()!, column = frame.getColumnNumber()!] = entryOf(script.map, frame) ?? [];
  return movedTo(frame, [script.path, line, column]);
};

/** What the program has passed to `process.setSourceMapsEnabled`. Until then, only the maps of the user's files apply. */
export const sourceMaps: () => { isEnabled?: boolean } = perProcess(() => ({}));

const builtMapAt = remembered((path: string) => {
  const payload = builtMapOf(path);
  return payload && new SourceMap(payload);
});

/** If a frame is in the output of a build, moves it to the build's source. */
const inSource = (frame: NodeJS.CallSite): NodeJS.CallSite => {
  const path = frame.getFileName() ?? "";
  if (!path.startsWith("/") || path.startsWith(ownFolder)) return frame;
  const { isEnabled = isUsersFile(path) } = current.process === null ? {} : sourceMaps();
  const map = isEnabled ? outside(() => builtMapAt(path)) : undefined;
  const entry = entryOf(map, frame);
  if (entry?.[0] === undefined) return frame;
  const [url, line, column] = entry;
  return movedTo(frame, [url.startsWith("file:///") ? fileURLToPath(url) : url, line, column]);
};

const isAwaited = (frame: NodeJS.CallSite): boolean => (frame as unknown as { isAsync(): boolean }).isAsync();

const headOf = (error: Error): string =>
  isNodeError(error)
    ? `${error.name} [${Reflect.get(error, "code")}]: ${error.message}`
    : Error.prototype.toString.call(error);

/** The frames below the program's entry differ between a search and a replay. */
const sinceEntry = (frames: readonly NodeJS.CallSite[]): NodeJS.CallSite[] => {
  const entry = frames.findIndex((frame) => ["enterProgram", "runNextTicks"].includes(frame.getFunctionName()!));
  return frames.filter((frame, at) => entry < 0 || at < entry || isAwaited(frame)).map(inFile);
};

/** Such as `Generator.next` and `runInAsyncScope`. A frame like that belongs to its caller. */
const isHelper = (frame: NodeJS.CallSite): boolean =>
  !frame.isEval() && !isAwaited(frame) && /^(?:node:async_hooks)?$/.test(frame.getFileName() ?? "");

const programFrames = (frames: readonly NodeJS.CallSite[]): NodeJS.CallSite[] =>
  sinceEntry(frames).filter((_, at, all) => {
    const owner = all.slice(at).find((frame) => !isHelper(frame));
    return owner !== undefined && !owner.getFileName()?.startsWith(ownUrl);
  });

const usualLimit = Error.stackTraceLimit;
/** The frames of `await` come last, so the simulator's frames would take their place. */
const raisedLimit = usualLimit + 40;

const withinLimit = (frames: NodeJS.CallSite[]): NodeJS.CallSite[] =>
  Error.stackTraceLimit === raisedLimit ? frames.slice(0, usualLimit) : frames;

const traceOf = (error: Error, frames: readonly NodeJS.CallSite[]): string =>
  [headOf(error), ...frames].join("\n    at ");

type Prepare = (error: Error, frames: NodeJS.CallSite[]) => unknown;

/** Each process has its own `Error.prepareStackTrace`. */
export const simulateStackTraces = (): void => {
  const usual: Prepare | undefined = Error.prepareStackTrace;
  const isOfProgram = (frame: NodeJS.CallSite): boolean =>
    scripts.has(frame.getFileName() ?? "") || frame.getFunctionName() === "enterProgram";
  const standard: Prepare = (error, frames) =>
    frames.some(isOfProgram)
      ? traceOf(error, withinLimit(programFrames(frames)).map(inSource))
      : (usual ?? traceOf)(error, withinLimit(frames));
  const own = perProcess(() => ({ prepare: standard }));
  const wrappers = new WeakSet([standard]);
  const wrapped = (prepare: Prepare): Prepare => {
    if (wrappers.has(prepare)) return prepare;
    // The simulator's frames above the entry stay, because packages count on a caller below their own frames.
    const wrapper: Prepare = (error, frames) => prepare(error, withinLimit(sinceEntry(frames)));
    wrappers.add(wrapper);
    return wrapper;
  };
  Error.stackTraceLimit = raisedLimit;
  let outer: unknown = standard;
  Object.defineProperty(Error, "prepareStackTrace", {
    configurable: true,
    get: () => (current.process === null ? outer : own().prepare),
    set(prepare: unknown) {
      if (current.process === null) outer = prepare;
      else own().prepare = typeof prepare === "function" ? wrapped(prepare as Prepare) : standard;
    },
  });
};

const shortPath = (path: string): string => (isInPackage(path) ? path.split("/node_modules/").at(-1)! : basename(path));

const framesIn = (error: unknown): readonly RegExpExecArray[] => [
  ...String(Object(error).stack ?? "").matchAll(
    /^\s+at (?!.*\(eval at )(?:.*? \(|async )?((?:webpack:)?\/.*):(\d+):\d+\)?$/gm,
  ),
];

/** The path of the file in which an error began, or "". */
export const innermostFileOf = (error: unknown): string => framesIn(error)[0]?.[1] ?? "";

/** The user's innermost line in a stack trace, as `shop.ts:12`, and the package's line if the error began in one. */
export const placeOf = (error: unknown): string => {
  const places = framesIn(error).map(([, path, line]) => ({
    isUsers: isUsersFile(path!),
    text: `${shortPath(path!)}:${line}`,
  }));
  const first = places[0];
  const users = places.find(({ isUsers }) => isUsers);
  return users === undefined || users === first ? (first?.text ?? "") : `${users.text} (through ${first!.text})`;
};
