import { mutants } from "../../course/lab/index.ts";
import { nearest, quoteBack } from "../../model/text/nearest.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import type { Mutant } from "../../tools/simulator/index.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";

/** The known bug with this id. If there is none, throws a usage error that suggests the most similar id. */
export const mutantOf = (id: string): Mutant => {
  const found = mutants.find((mutant) => mutant.id === id);
  if (found !== undefined) return found;
  if (isModulePath(id))
    throw usage(
      `${quoteBack(id)}: only known bugs of the lab have an id here. docs/verify/writing-a-protocol.md shows how to search for those of your own file`,
    );
  const near = nearest(
    id,
    mutants.map((mutant) => mutant.id),
  );
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw usage(`there is no known bug ${quoteBack(id)}.${hint} \`quorate mutants\` lists all ${mutants.length}.`);
};
