import type { SystemModel } from "../../../model/index.ts";
import type { Parameters } from "../../checkers/index.ts";
import { escapeControls, type Terminal, wrapText } from "./terminal-text.ts";

/** `n=3 f=1 loss=0.1` */
const describeParameters = (parameters: Parameters): string =>
  Object.entries(parameters)
    .map(([name, value]) => `${name}=${value}`)
    .join(" ");

/** A system model by the names of its options: `network fair-loss, nodes crash-stop, timing asynchronous`. */
export const modelText = ({ network, nodes, timing }: SystemModel): string =>
  `network ${network}, nodes ${nodes}, timing ${timing}`;

/** What is searched: a scenario, or a published model of the explorer, which has no system model. */
export interface Searched {
  readonly scenario: string;
  readonly title: string;
  readonly model: SystemModel | null;
  readonly parameters: Parameters;
}

/** The first lines of a report: title, id with parameters, and system model. */
export const headOf = ({ scenario, title, model, parameters }: Searched, { paint, width }: Terminal): string => {
  const values = describeParameters(parameters);
  const id = escapeControls(scenario);
  const named = values === "" ? id : wrapText(`${id}, with ${values}`, width);
  return [
    ...(title === scenario ? [] : [paint(wrapText(title, width), "bold")]),
    paint(id, "cyan") + paint(named.slice(id.length), "dim"),
    ...(model === null ? [] : [paint(wrapText(`Model: ${modelText(model)}`, width), "dim")]),
  ].join("\n");
};
