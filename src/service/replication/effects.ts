import type { Principal } from "./access-control.ts";
import { commandsOf, type End, type Entry } from "./entry.ts";
import type { Remembered } from "./sessions/client-sessions.ts";

/** A command that has had an effect on the state machine, and its position in its entry. */
export interface Effect {
  readonly place: number;
  readonly command: unknown;
  readonly principal: Principal | undefined;
  readonly end: Remembered<unknown>;
}

/**
 * The commands of an applied entry, without duplicates, rejected commands and failed transactions. A decision has its
 * commands only if its leader has the option `tells`.
 */
export const effectsOf = (entry: Entry, end: End<unknown>): readonly Effect[] => {
  if (end.kind !== "executed" || (entry.kind !== "execute" && entry.kind !== "decision")) return [];
  const effects: Effect[] = [];
  let place = 0;
  for (const [number, { ends, again }] of end.runs.entries()) {
    const run = entry.kind === "execute" ? entry.runs[number]! : undefined;
    const commands = entry.kind === "decision" ? entry.runs[number]!.commands : commandsOf(run!);
    for (const [at, one] of ends.entries()) {
      const hasNone = one.kind === "refused" || again.includes(at) || "error" in one;
      if (!hasNone) effects.push({ place: place + at, command: commands?.[at], principal: run?.principal, end: one });
    }
    place += ends.length;
  }
  return effects;
};
