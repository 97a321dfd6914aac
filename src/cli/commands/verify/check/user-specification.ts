import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import type { RecordedSpecification } from "../../../../tools/checkers/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { importUserFile } from "../../../../tools/user-files/import-user-file.ts";
import { isModulePath } from "../../../../tools/user-files/module-path.ts";

/** Whether a model is the path of a file. */
export const isSpecificationFile = (model: string): boolean => isModulePath(model);

const isSpecification = (value: unknown): value is RecordedSpecification =>
  typeof value === "object" &&
  value !== null &&
  "init" in value &&
  "step" in value &&
  typeof value.init === "function" &&
  typeof value.step === "function";

/** Loads the specification that a file exports. */
export const loadSpecification = async (path: string): Promise<RecordedSpecification> => {
  const full = resolve(path);
  if (!existsSync(full)) throw usage(`there is no file ${path}: give a file that exports a specification.`);
  const exported = Object.values((await importUserFile(full, basename(path))).exports).find(isSpecification);
  if (exported !== undefined) return exported;
  throw usage(
    `${path} exports no specification: write \`export const mine = { name, init: () => state, step: (state, { f, key, value }, output) => … }\`.`,
  );
};
