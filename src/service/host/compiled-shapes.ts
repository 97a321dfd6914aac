/*
 * A fast path of `decode`. Filling an object in a loop over its field names costs a hash lookup for each field. So for
 * each frequent list of names, this compiles a function with an object literal. Only names of ASCII letters and digits
 * reach the source text, and values never do. The rows "puts per second" and "gets per second" of `npm run bench --
 * service` show the effect.
 */
import { type ShapeReader, setShapeCompiler } from "../../model/plain/decoded-shapes.ts";

const compile = (keys: readonly string[]): ShapeReader | null => {
  if (!keys.every((key) => /^[A-Za-z][A-Za-z0-9]*$/.test(key))) return null;
  const fields = keys.map((key) => `${key}: take(depth)`);
  try {
    return new Function("take", "depth", `return { ${fields.join(", ")} };`) as ShapeReader;
  } catch {
    // Node runs with --disallow-code-generation-from-strings.
    return null;
  }
};

/** Turns the fast path on for this process. */
export const compileFrequentShapes = (): void => setShapeCompiler(compile);
