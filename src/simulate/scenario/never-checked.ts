import { type Blueprint, blueprintOf } from "../../model/contract/stack.ts";
import { childPath } from "../../model/runtime/program.ts";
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

/** Why a property had no case to check. If its path is misspelt, this lists the paths that exist. */
export const neverCheckedClause = ({ setup }: Prepared, id: string): string => {
  const { port = "", on } = setup.properties.find((one) => one.id === id) ?? {};
  const observesEvents = on !== undefined;
  const paths = new Set([
    "",
    ...setup.processes.flatMap(({ stack }) => pathsOf(blueprintOf(stack), "", observesEvents)),
  ]);
  if (paths.has(port.replace(/\[\d+\]/g, "[]"))) return noPremiseClause;
  const known = [...paths].map((path) => (path === "" ? '"" (the top)' : `"${path}"`)).join(", ");
  return `never checked: no process has a module at the path "${port}". Use one of these paths: ${known}`;
};
