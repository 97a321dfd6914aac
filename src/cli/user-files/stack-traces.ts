import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import { fileURLToPath } from "node:url";

// Node does not apply source maps to modules from data: URLs.

const maps: SourceMap[] = [];

const originalPlace = (place: string, bundle: string, line: string, column: string): string => {
  const entry = maps[Number(bundle)]?.findEntry(Number(line) - 1, Number(column) - 1) ?? {};
  if (!("originalSource" in entry)) return place;
  const { originalSource: source, originalLine, originalColumn } = entry as SourceMapping;
  return `${source?.startsWith("file:") ? fileURLToPath(source) : source}:${originalLine + 1}:${originalColumn + 1}`;
};

const install = (): void => {
  const format = Error.prepareStackTrace ?? ((error, frames) => [error, ...frames].join("\n    at "));
  Error.prepareStackTrace = (error, frames): unknown => {
    const trace: unknown = format(error, frames);
    return typeof trace === "string" ? trace.replaceAll(/quorate-bundle-(\d+):(\d+):(\d+)/g, originalPlace) : trace;
  };
};

/** Makes stack traces name the sources of a bundle. Returns the `sourceURL` that the bundle must have. */
export const mapStackTraces = (map: SourceMapPayload): string => {
  if (maps.length === 0) install();
  return `quorate-bundle-${maps.push(new SourceMap(map)) - 1}`;
};
