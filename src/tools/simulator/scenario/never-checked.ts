import { type Blueprint, blueprintOf } from "../../../model/contract/stack.ts";
import { childPath } from "../../../model/runtime/program.ts";
import type { Prepared } from "./prepare.ts";

/** The usual reason for a property without a case. Its verdict's line says as much. */
export const noPremiseClause = "never checked: its premise did not occur";

/** The paths in a stack. A raw link has events but no state, so it counts only `withLinks`. */
const pathsOf = (stack: Blueprint, path: string, withLinks: boolean): readonly string[] => {
  if (stack.kind === "network") return withLinks ? [path] : [];
  if (stack.kind === "many") return pathsOf(stack.template, `${path}[]`, withLinks);
  if (stack.kind === "shared" || stack.kind === "among") return pathsOf(stack.one, path, withLinks);
  const below = Object.entries(stack.below).flatMap(([port, one]) => pathsOf(one, childPath(path, port), withLinks));
  return [path, ...below];
};

/** If no stack has a module at `path`, says so and lists the paths that exist. Otherwise returns null. */
export const unknownPathText = ({ setup }: Prepared, path: string, withLinks: boolean): string | null => {
  const paths = new Set(["", ...setup.processes.flatMap(({ stack }) => pathsOf(blueprintOf(stack), "", withLinks))]);
  if (paths.has(path.replace(/\[\d+\]/g, "[]"))) return null;
  const known = [...paths].map((one) => (one === "" ? '"" (the top)' : `"${one}"`)).join(", ");
  return `no process has a module at the path "${path}". Use one of these paths: ${known}`;
};

/** Why a property had no case to check. If its path is misspelt, this lists the paths that exist. */
export const neverCheckedClause = (prepared: Prepared, id: string): string => {
  const { port = "", on } = prepared.setup.properties.find((one) => one.id === id) ?? {};
  const unknownPath = unknownPathText(prepared, port, on !== undefined);
  return unknownPath === null ? noPremiseClause : `never checked: ${unknownPath}`;
};
