// Records which functions of src/ a test file calls, also in the processes and workers that it starts. A process that is
// killed reports nothing, so the record may lack calls, but it has none that did not happen.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { SourceMap } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { memoized } from "./memoized.mjs";
import { fromRoot } from "./test-files.mjs";

const bundleAt = memoized((file) => {
  if (!existsSync(`${file}.map`)) return undefined;
  const lineStarts = [...readFileSync(file, "utf8").matchAll(/(?<=^|\n)/g)].map(({ index }) => index);
  return { lineStarts, map: new SourceMap(JSON.parse(readFileSync(`${file}.map`, "utf8"))) };
});

function sourceAt(file, offset) {
  if (!file.startsWith("dist/")) return file;
  if (bundleAt(file) === undefined) return undefined;
  const { lineStarts, map } = bundleAt(file);
  const line = lineStarts.findLastIndex((start) => start <= offset);
  const { originalSource } = map.findEntry(line, offset - lineStarts[line]);
  return originalSource && fromRoot(join(dirname(file), originalSource));
}

/** Adds V8's coverage of scripts to the names of the called functions, by source. */
function add(names, scripts) {
  for (const { url, functions } of scripts) {
    const file = url.startsWith("file:") ? fromRoot(fileURLToPath(url)) : "";
    // A simulated program runs a rewritten copy of a module, under its path with a query.
    if (!/^(src|dist)\/[^?]+$/.test(file)) continue;
    for (const { functionName, ranges } of functions) {
      const isTopLevel = functionName === "" && ranges[0].startOffset === 0;
      const source = ranges[0].count > 0 && !isTopLevel ? sourceAt(file, ranges[0].startOffset) : undefined;
      if (source?.startsWith("src/")) names.set(source, (names.get(source) ?? new Set()).add(functionName));
    }
  }
}

function scriptsIn(path) {
  try {
    return JSON.parse(readFileSync(path, "utf8")).result;
  } catch {
    // The process was killed while it wrote its coverage.
    return [];
  }
}

let session;

/** Starts a record. Returns a function that ends it, and resolves with the names of the called functions, by source. */
export async function recordCalls() {
  if (session === undefined) {
    session = new Session();
    session.connect();
    await session.post("Profiler.enable");
    await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: false });
  }
  await session.post("Profiler.takePreciseCoverage");
  const folder = mkdtempSync(join(tmpdir(), "quorate-calls-"));
  process.env.NODE_V8_COVERAGE = folder;
  return async () => {
    const names = new Map();
    add(names, (await session.post("Profiler.takePreciseCoverage")).result);
    for (const name of readdirSync(folder)) add(names, scriptsIn(join(folder, name)));
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    return Object.fromEntries([...names].map(([source, called]) => [source, [...called]]));
  };
}
