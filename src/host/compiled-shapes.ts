/*
 * A fast path of `decode`, for the rows "puts per second" and "gets per second" of `npm run bench -- service`. An object
 * that is filled in a loop over its names costs a hash lookup for each field. So a frequent list of names gets a function
 * with an object literal. Only names of ASCII letters and digits reach its source text, and never a value.
 */
import { type ShapeReader, setShapeCompiler } from "../model/plain/decoded-shapes.ts";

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
