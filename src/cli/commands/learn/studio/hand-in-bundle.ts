import { realpathSync } from "node:fs";
import { basename } from "node:path";
import { bundleHandIn } from "../../../../course/hand-ins/compile-hand-in.ts";
import { hashOfHandIn } from "../../../../course/hand-ins/load-hand-in.ts";
import type { Exercise } from "../../../../course/textbook/exercise.setup.ts";
import { type Bundle, buildBundle } from "../../../../tools/user-files/build-bundle.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";

/**
 * A hand-in as the module that the studio's worker expects. The worker resets its variables as the grader does. If
 * `exercise` names a teacher's file, the module has that file's code and exports too.
 */
export const handInBundle = async (given: string, { roles }: Exercise, exercise = ""): Promise<Bundle> => {
  const path = realpathSync(given);
  const bundled = await bundleHandIn(path, roles, "export const $topLevel =");
  const map = JSON.parse(bundled.map) as Bundle["map"];
  const sources = map.sources.map(() => encodeURIComponent(basename(path)));
  const teachers = isModulePath(exercise) ? await buildBundle(exercise) : { code: "", inputs: [] };
  return {
    code: `${bundled.code};\n${teachers.code}`,
    map: { ...map, sources },
    hash: await hashOfHandIn(path, exercise),
    inputs: [path, ...teachers.inputs],
  };
};
