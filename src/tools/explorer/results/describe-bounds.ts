import type { Prepared, Setup } from "../../simulator/index.ts";
import type { ResolvedOptions } from "../resolve-options.ts";

/** Names the processes that may fail. Null if all may. */
const candidatesText = ({ processes, faults }: Setup): string | null => {
  const names = processes.filter((_, node) => faults?.candidates?.includes(node) ?? true).map(({ name }) => name);
  if (names.length === processes.length) return null;
  return names.length === 0 ? "but no process may fail" : `only ${names.join(" or ")}`;
};

/** Describes the bounds of a search for the user. Its verdicts hold only within them. */
export const boundsOf = ({ model, setup }: Prepared, resolved: ResolvedOptions): readonly string[] => {
  const { network, crashesMax, lossesMax, duplicatesMax, timeoutsMax, partitionsMax, sync, depthMax } = resolved;
  const { forms, traitors, liesMax, forgeriesMax, settles } = resolved;
  const candidates = candidatesText(setup);
  const victims = crashesMax > 0 && candidates !== null ? `, ${candidates}` : "";
  const bounds = [`network: ${network}`, `crashes: at most ${crashesMax}${victims}`];
  if (crashesMax > 0) bounds.push("no crash within a step");
  if (crashesMax > 0 && !resolved.recovers) bounds.push("crashed processes stay down");
  if (network === "ordered") bounds.push(`losses: at most ${lossesMax}`);
  if (network !== "set") bounds.push(`duplicates: at most ${duplicatesMax}`);
  if (timeoutsMax !== null) bounds.push(`timeouts: at most ${timeoutsMax}`);
  if (partitionsMax > 0) bounds.push(`partitions (${forms.join(", ")}): at most ${partitionsMax}, one at a time`);
  if (settles === "at once") bounds.push("no batching: a process finishes all follow-up work before its next input");
  if (crashesMax > 0 && sync === "at once") bounds.push("writes are durable at the end of their step");
  if (depthMax !== Number.POSITIVE_INFINITY) bounds.push(`depth: at most ${depthMax}`);
  if (model.nodes === "byzantine" || traitors > 0)
    bounds.push(`traitors: ${traitors}, ${candidates ?? "any of the processes"}`);
  if (traitors > 0)
    bounds.push(`traitors send: ${liesMax === null ? "any" : `at most ${liesMax}`} messages of the vocabulary`);
  if (model.network === "arbitrary" || forgeriesMax > 0) bounds.push(`forged messages: at most ${forgeriesMax}`);
  const { dormant = [], limits = [] } = setup.bounds ?? {};
  if (dormant.length > 0) bounds.push(`timers that never fire: ${dormant.join(", ")}`);
  for (const { text } of limits) bounds.push(`each process: ${text}`);
  const skipped = setup.properties.filter(({ auxiliary }) => auxiliary === true).map(({ id }) => id);
  if (skipped.length > 0) bounds.push(`auxiliary invariants are not checked: ${skipped.join(", ")}`);
  return bounds;
};
