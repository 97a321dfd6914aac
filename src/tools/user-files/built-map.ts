// The source map that a user's own build has left in a JavaScript file, or beside it.
import { Buffer } from "node:buffer";
import { readFileSync } from "node:fs";
import type { SourceMapPayload } from "node:module";
import { pathToFileURL } from "node:url";

/** Matches the comment that names a file's source map. */
export const mapComment: RegExp = /\/\/# sourceMappingURL=(\S+)\s*$/;

/** The comment that carries a source map. */
export const inlineMapComment = (map: string): string =>
  `\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString("base64")}`;

/** The map of a file, with absolute URLs as its sources. As on Node, a missing or damaged map counts as none. */
export const builtMapOf = (path: string): SourceMapPayload | undefined => {
  try {
    const [, name] = mapComment.exec(readFileSync(path, "utf8")) ?? [];
    if (name === undefined) return undefined;
    const [, inline] = /^data:[^,]*;base64,(.*)/.exec(name) ?? [];
    const url = new URL(inline === undefined ? name : "", pathToFileURL(path));
    const map: SourceMapPayload = JSON.parse(String(inline ? Buffer.from(inline, "base64") : readFileSync(url)));
    const root = map.sourceRoot ? map.sourceRoot.replace(/\/?$/, "/") : "";
    const sources = map.sources.map((source) => new URL(root + source, url).href);
    return typeof map.mappings === "string" ? { ...map, sourceRoot: "", sources } : undefined;
  } catch {
    return undefined;
  }
};
