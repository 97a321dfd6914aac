import { isError } from "../../model/plain/realm.ts";
import { type CliError, missing, usage } from "../errors/cli-error.ts";
import { exitMissing } from "../errors/exit-code.ts";

/** The error for a file that does not compile, or that throws while it is loaded. */
export const loadError = (shown: string, thrown: unknown): CliError => {
  const reason = (isError(thrown) ? thrown.message : String(thrown)).split("\n").slice(0, 6).join(" ").trim();
  const message = `${shown} cannot be loaded: ${reason}`;
  return Object(thrown).exitCode === exitMissing ? missing(message) : usage(message);
};
