import type { ExpectedCounterexample } from "../../simulator/index.ts";

const quoted = (text: string): string => (/^[\w./=,:-]+$/.test(text) ? text : `"${text}"`);

/** The command that shows a counterexample, without `npx quorate`. */
export const counterexampleCommand = (
  id: string,
  { name, model = {}, parameters = {}, rules, search, seed }: Omit<ExpectedCounterexample, "change" | "violates">,
): string => {
  // `--bug` also selects the bug's model and parameters, so the command need not list them.
  if (rules !== undefined) return `run ${id} --bug ${name ?? ""}`.trimEnd();
  return [
    `run ${id}`,
    ...Object.entries(model).map(([dial, position]) => `--${dial} ${position}`),
    ...Object.entries(parameters).map(([parameter, value]) => `--set ${quoted(`${parameter}=${value}`)}`),
    ...(seed === undefined ? [] : [`--seed ${seed}`]),
    ...(search === "exhaustive" ? ["--exhaustive"] : []),
  ].join(" ");
};
