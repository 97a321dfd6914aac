// Lets Node itself load the TypeScript of the tests. Vitest's own loader turns each use of an import into the call of
// a getter, which makes simulations much slower.
import { readFileSync } from "node:fs";
import { register } from "node:module";
import { fileURLToPath } from "node:url";

if (!import.meta.url.endsWith("?hooks")) register(`${import.meta.url}?hooks`);

let compiler;

export async function load(url, context, nextLoad) {
  if (!/^file:.*\.ts(\?|$)/.test(url)) return nextLoad(url, context);
  compiler ??= await import("rolldown/utils");
  const path = fileURLToPath(url);
  const { code, map, errors } = compiler.transformSync(path, readFileSync(path, "utf8"), {
    // For `using`, whose helper is in @oxc-project/runtime.
    target: "node20",
    sourcemap: true,
    tsconfig: false,
  });
  if (errors.length > 0) throw new SyntaxError(`${path}: ${errors[0].message}`);
  const inline = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString("base64");
  return {
    format: "module",
    shortCircuit: true,
    source: `${code}//# sourceMappingURL=data:application/json;base64,${inline}\n`,
  };
}
