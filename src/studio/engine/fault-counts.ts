import type { Trace, TraceEvent } from "../../model/index.ts";
import { isForgery } from "../../tools/trace/index.ts";
import { isTreason } from "../../tools/trace/view/lies.ts";

const nounOf = (event: TraceEvent, isRepeated: boolean): string | undefined => {
  const { kind, name = "" } = event;
  if (kind === "deliver") return isRepeated ? "duplicate" : undefined;
  if (kind === "drop") return "lost message";
  if (kind === "crash") return name === "leaves" ? "departure" : "crash";
  if (kind === "recover") return "restart";
  if (isForgery(event)) return "forged message";
  if (isTreason(event)) return "traitor";
  const isBeginning = (kind === "fault" || kind === "pause") && name.endsWith(" begin");
  return isBeginning ? name.replace(/ begin$/, "").replaceAll("-", " ") : undefined;
};

/** The faults of a run, counted by kind: `1 crash`, `2 lost messages`. */
export const faultsIn = ({ events }: Trace): readonly string[] => {
  const counts = new Map<string, number>();
  const delivered = new Set<number | undefined>();
  for (const event of events) {
    const noun = nounOf(event, delivered.has(event.cause));
    if (event.kind === "deliver") delivered.add(event.cause);
    if (noun !== undefined) counts.set(noun, (counts.get(noun) ?? 0) + 1);
  }
  return [...counts].map(([noun, count]) => `${count} ${noun}${count === 1 ? "" : /s?h$/.test(noun) ? "es" : "s"}`);
};
