import { listOf, type Shape, wholeNumber } from "../../../model/index.ts";
import { isMap } from "../../../model/plain/realm.ts";
import type { Boot } from "../directory/host-records.ts";
import type { DirectoryState } from "../founding/founding.ts";

/** The information about the sender's data directory in a greeting. */
export interface DirectoryInfo {
  /** The latest boots from the directory, the current one last. */
  readonly boots: readonly Boot[];
  readonly state: DirectoryState;
}

type Fields = { readonly [field: string]: unknown };

/** A name in a message of the transport itself. */
export const isName = (value: unknown): value is string => typeof value === "string" && value.length <= 256;

const isBoot: Shape = (value) =>
  Array.isArray(value) && value.length === 2 && wholeNumber(value[0]) && isName(value[1]);

/** Unknown fields, from later releases, are ignored. */
const isState: Shape = (value) => {
  if (typeof value !== "object" || value === null) return false;
  const { kind, founds, founder, voters, directories } = value as Fields;
  if (kind === "new") return typeof founds === "boolean";
  if (kind !== "founded") return kind === "unrecorded";
  return (
    wholeNumber(founder) &&
    listOf(wholeNumber)(voters) &&
    isMap(directories) &&
    [...directories].every(([voter, directory]) => wholeNumber(voter) && isName(directory))
  );
};

/** Whether the directory information in a received greeting is valid. */
export const hasDirectoryInfo = ({ boots, state }: DirectoryInfo): boolean => listOf(isBoot)(boots) && isState(state);
