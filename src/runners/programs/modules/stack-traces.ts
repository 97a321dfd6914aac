// Stack traces as the program would have them on Node: with its own lines, and without the simulator's frames.
import { SourceMap } from "node:module";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { builtFile } from "../../built-files.ts";
import { isInPackage } from "../../user-files/module-path.ts";
import { isNodeError } from "../node/node-internals.ts";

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

const frameText = (frame: NodeJS.CallSite, script: Script): string => {
  if (typeof script.map === "string") script.map = new SourceMap(JSON.parse(script.map));
  const [line, column] = [frame.getLineNumber()!, frame.getColumnNumber()!];
  const entry = script.map?.findEntry(line - 1, column - 1);
  const place =
    entry !== undefined && "originalLine" in entry
      ? `${entry.originalLine + 1}:${entry.originalColumn + 1}`
      : `${line}:${column}`;
  return String(frame).replace(`${frame.getFileName()}:${line}:${column}`, () => `${script.path}:${place}`);
};

const isAwaited = (frame: NodeJS.CallSite): boolean => (frame as unknown as { isAsync(): boolean }).isAsync();

const headOf = (error: Error): string =>
  isNodeError(error)
    ? `${error.name} [${Reflect.get(error, "code")}]: ${error.message}`
    : Error.prototype.toString.call(error);

const ownFolder = fileURLToPath(builtFile(""));
const ownUrl = builtFile("").href;

const programTrace = (error: Error, frames: readonly NodeJS.CallSite[]): string => {
  const entry = frames.findIndex((frame) => frame.getFunctionName() === "enterProgram");
  const lines = frames.flatMap((frame, at) => {
    const name = frame.getFileName() ?? "";
    if ((entry >= 0 && at >= entry && !isAwaited(frame)) || name.startsWith(ownUrl)) return [];
    const script = scripts.get(name);
    return `\n    at ${script === undefined ? String(frame) : frameText(frame, script)}`;
  });
  return headOf(error) + lines.join("");
};

export const simulateStackTraces = (): void => {
  const usual = Error.prepareStackTrace;
  const isOfProgram = (frame: NodeJS.CallSite): boolean =>
    scripts.has(frame.getFileName() ?? "") || frame.getFunctionName() === "enterProgram";
  Error.prepareStackTrace = (error, frames) =>
    frames.some(isOfProgram)
      ? programTrace(error, frames)
      : (usual?.(error, frames) ?? [headOf(error), ...frames].join("\n    at "));
};

const shortPath = (path: string): string => (isInPackage(path) ? path.split("/node_modules/").at(-1)! : basename(path));

/** The user's innermost line in a stack trace, as `shop.ts:12`, and the package's line if the error began in one. */
export const placeOf = (error: unknown): string => {
  const stack = String(Object(error).stack ?? "");
  const places = [...stack.matchAll(/^\s+at (?:.*? \(|async )?(\/.*):(\d+):\d+\)?$/gm)].map(([, path, line]) => ({
    isUsers: !isInPackage(path!) && !path!.startsWith(ownFolder),
    text: `${shortPath(path!)}:${line}`,
  }));
  const [first, users] = [places[0], places.find(({ isUsers }) => isUsers)];
  return users === undefined || users === first ? (first?.text ?? "") : `${users.text} (through ${first!.text})`;
};
