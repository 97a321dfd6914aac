import { UsageError } from "../simulator/index.ts";
import { fits, type Messages } from "./moves.ts";

/** A message in transit. In a playground it has a label, and travels between lanes instead of processes. */
interface Candidate {
  readonly from: string;
  readonly to: string;
  readonly message: unknown;
  readonly label?: string;
}

/** The position of a process or a lane. Throws `UsageError` if there is none with that name. */
export const idOf = (name: string, names: readonly string[], noun: "process" | "lane" = "process"): number => {
  if (!names.includes(name)) throw new UsageError(`there is no ${noun} "${name}", only ${names.join(", ")}`);
  return names.indexOf(name);
};

/** The test of whether a move or a deed selects a message. A string selects a labelled one by the start of its label. */
export const selectorOf = (
  { from, to, message: pattern }: Messages,
  names: readonly string[],
  noun?: "lane",
): ((candidate: Candidate) => boolean) => {
  for (const name of [from ?? [], to ?? []].flat()) idOf(name, names, noun);
  const isAmong = (name: string, wanted: Messages["to"] = name): boolean => [wanted].flat().includes(name);
  return ({ message, label, ...ends }) =>
    isAmong(ends.from, from) &&
    isAmong(ends.to, to) &&
    (label !== undefined && typeof pattern === "string" ? label.startsWith(pattern) : fits(pattern, message));
};
