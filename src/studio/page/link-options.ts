// What a link says besides its run: `consensus/raft-figure-2?example=3&part=2&labels=vector`. Numbers start at 1.

import type { Layout } from "../../tools/trace/scene/scene.ts";
import type { RunRequest } from "../engine/run-request.ts";
import type { RunStore } from "./run-store.ts";

const labellings: readonly Layout["labels"][] = ["messages", "lamport", "vector", "physical", "none"];

/** The query string, including `?`, that describes what the page shows. Options at their defaults are left out. */
export const optionsOf = ({ branches, branch, view, request }: RunStore): string => {
  const { run } = branches.value[branch.value ?? -1] ?? {};
  const labels = view.scene.value?.layout.labels ?? "messages";
  const taken = request.value?.steps?.taken ?? 0;
  const options = [
    ...(taken > 0 ? [`taken=${taken}`] : []),
    ...(run?.kind === "example" && run.story > 0 ? [`example=${run.story + 1}`] : []),
    ...(view.part.value >= 0 ? [`part=${view.part.value + 1}`] : []),
    ...(labels === "messages" ? [] : [`labels=${labels}`]),
  ];
  return options.length === 0 ? "" : `?${options.join("&")}`;
};

/** The list index that the option `name` selects, counted from 0. Undefined if the link lacks that option. */
const placeIn = (options: URLSearchParams, name: string, count: number): number | undefined => {
  const text = options.get(name);
  if (text === null) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= count) return Number(text) - 1;
  const remedy = count === 0 ? "Remove it from the address." : `Choose one from 1 to ${count}.`;
  throw new Error(`This link names ${name} "${text}", which does not exist here. ${remedy}`);
};

/** The example that a link names, or else the first one. If the link is wrong, `applyOptions` says so. */
export const exampleIn = ({ card }: RunStore, options: URLSearchParams): number => {
  const story = Number(options.get("example")) - 1;
  return card.value?.stories[story] === undefined ? 0 : story;
};

/**
 * A replay string has only the choices of a manual run. Its link also counts the events that the user has gone past.
 */
export const withTaken = (request: RunRequest, options: URLSearchParams): RunRequest => {
  const text = options.get("taken");
  if (text === null || request.steps === undefined) return request;
  if (!/^\d{1,6}$/.test(text))
    throw new Error(`This link has taken="${text}", which is not a number of events. Remove it from the address.`);
  return { ...request, steps: { ...request.steps, taken: Number(text) } };
};

/** Shows the present run as its link says. */
export const applyOptions = async (store: RunStore, options: URLSearchParams): Promise<void> => {
  if (store.summary.value === null) return;
  placeIn(options, "example", store.card.value?.stories.length ?? 0);
  const wanted = options.get("labels");
  const labels = labellings.find((one) => one === wanted);
  if (labels !== undefined) await store.layOut({ labels });
  const part = placeIn(options, "part", store.view.scene.value!.captions.length);
  if (part !== undefined) store.showPart(part);
  if (wanted !== null && labels === undefined)
    throw new Error(`This link names the labels "${wanted}". Choose one of: ${labellings.join(", ")}.`);
};
