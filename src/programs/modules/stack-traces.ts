// Stack traces as the program would have them on Node: with its own lines, and without the simulator's frames.
import { SourceMap } from "node:module";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { builtFile } from "../../tools/package/built-files.ts";
import { isInPackage } from "../../tools/user-files/module-path.ts";
import { isNodeError } from "../node/node-internals.ts";
import { current, perProcess } from "../process/simulated-process.ts";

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

/** A frame with the path, line and column of the program's source. */
const inSource = (frame: NodeJS.CallSite): NodeJS.CallSite => {
  const script = scripts.get(frame.getFileName() ?? "");
  if (script?.map === undefined) return frame;
  if (typeof script.map === "string") script.map = new SourceMap(JSON.parse(script.map));
  const compiled = [frame.getLineNumber()!, frame.getColumnNumber()!] as const;
  const entry = script.map.findEntry(compiled[0] - 1, compiled[1] - 1);
  const [line, column] = "originalLine" in entry ? [entry.originalLine + 1, entry.originalColumn + 1] : compiled;
  const mapped = {
    getFileName: () => script.path,
    getScriptNameOrSourceURL: () => script.path,
    getLineNumber: () => line,
    getColumnNumber: () => column,
    toString: () =>
      String(frame).replace([frame.getFileName(), ...compiled].join(":"), () => `${script.path}:${line}:${column}`),
  };
  return new Proxy(frame, {
    get: (_, name) => (Object.hasOwn(mapped, name) ? Reflect.get(mapped, name) : Reflect.get(frame, name)?.bind(frame)),
  });
};

const isAwaited = (frame: NodeJS.CallSite): boolean => (frame as unknown as { isAsync(): boolean }).isAsync();

const headOf = (error: Error): string =>
  isNodeError(error)
    ? `${error.name} [${Reflect.get(error, "code")}]: ${error.message}`
    : Error.prototype.toString.call(error);

const ownFolder = fileURLToPath(builtFile(""));
const ownUrl = builtFile("").href;

/** The frames below the program's entry differ between a search and a replay. */
const sinceEntry = (frames: readonly NodeJS.CallSite[]): NodeJS.CallSite[] => {
  const entry = frames.findIndex((frame) => ["enterProgram", "runNextTicks"].includes(frame.getFunctionName()!));
  return frames.filter((frame, at) => entry < 0 || at < entry || isAwaited(frame)).map(inSource);
};

const programFrames = (frames: readonly NodeJS.CallSite[]): NodeJS.CallSite[] =>
  sinceEntry(frames).filter((frame) => !frame.getFileName()?.startsWith(ownUrl));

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
      ? traceOf(error, withinLimit(programFrames(frames)))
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

/** The user's innermost line in a stack trace, as `shop.ts:12`, and the package's line if the error began in one. */
export const placeOf = (error: unknown): string => {
  const stack = String(Object(error).stack ?? "");
  const places = [...stack.matchAll(/^\s+at (?!.*\(eval at )(?:.*? \(|async )?(\/.*):(\d+):\d+\)?$/gm)].map(
    ([, path, line]) => ({
      isUsers: !isInPackage(path!) && !path!.startsWith(ownFolder),
      text: `${shortPath(path!)}:${line}`,
    }),
  );
  const [first, users] = [places[0], places.find(({ isUsers }) => isUsers)];
  return users === undefined || users === first ? (first?.text ?? "") : `${users.text} (through ${first!.text})`;
};
