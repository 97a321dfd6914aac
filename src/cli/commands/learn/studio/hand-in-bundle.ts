import { realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { bundleHandIn } from "../../../../course/hand-ins/compile-hand-in.ts";
import { hashOfHandIn } from "../../../../course/hand-ins/load-hand-in.ts";
import type { Exercise } from "../../../../course/textbook/exercise.setup.ts";
import { type Bundle, buildBundle } from "../../../../tools/user-files/build-bundle.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";

/**
 * A hand-in as the module that the studio's worker expects. The worker resets its variables as the grader does. If
 * `given` names a teacher's file, the module has that file's code and exports too.
 */
export const handInBundle = async (file: string, exercise: Exercise, given = ""): Promise<Bundle> => {
  const path = realpathSync(file);
  const bundled = await bundleHandIn(path, exercise, "export const $topLevel =");
  const teachers = isModulePath(given) ? await buildBundle(given) : { code: "", inputs: [] };
  return {
    code: `${bundled.code}; export const $supplied = ${JSON.stringify(bundled.supplied)};\n${teachers.code}`,
    map: JSON.parse(bundled.map) as Bundle["map"],
    hash: hashOfHandIn(bundled, given),
    inputs: [...[...bundled.files.keys()].map((name) => join(dirname(path), name)), ...teachers.inputs],
  };
};
