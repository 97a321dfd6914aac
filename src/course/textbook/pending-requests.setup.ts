import type { NodeId } from "../../model/index.ts";
import type { PropertyEvent } from "../../tools/checkers/index.ts";

/** What each process has done since its last start. A crash cancels its request. */
export type Progress = ("silent" | "waiting" | "answered")[];

export const noProgress = ({ nodes }: { readonly nodes: readonly NodeId[] }): Progress => nodes.map(() => "silent");

/** Follows requests, of which each process has one at a time, and the indication that answers them. */
export const trackProgress = (progress: Progress, { kind, name, node }: PropertyEvent, answer: string): void => {
  if (kind === "crash") progress[node] = "silent";
  if (kind === "request") progress[node] = "waiting";
  if (kind === "indication" && name === answer && progress[node] === "waiting") progress[node] = "answered";
};

export const firstWaiting = (progress: Progress, among: readonly NodeId[]): NodeId | undefined =>
  among.find((node) => progress[node] === "waiting");
