import { modulesOf, programOf } from "../../model/index.ts";
import type { Prepared } from "./prepare.ts";

/** The usual reason for a property without a case. Its verdict's line says as much. */
export const noPremiseClause = "never checked: its premise did not occur";

/** Why a property had no case to check. If its path is misspelt, this lists the paths that exist. */
export const neverCheckedClause = ({ setup }: Prepared, id: string): string => {
  const { port = "", on } = setup.properties.find((one) => one.id === id) ?? {};
  const stacks = [...new Set(setup.processes.map(({ stack }) => stack))];
  const modules = stacks.flatMap((stack) => modulesOf(stack).map(({ path }) => path));
  // A raw link has events, but no state.
  const links = on === undefined ? [] : stacks.flatMap((stack) => programOf(stack).channels.names);
  const paths = new Set(["", ...modules, ...links]);
  if (paths.has(port.replace(/\[\d+\]/g, "[]"))) return noPremiseClause;
  const known = [...paths].map((path) => (path === "" ? '"" (the top)' : `"${path}"`)).join(", ");
  return `never checked: no process has a module at the path "${port}". Use one of these paths: ${known}`;
};
