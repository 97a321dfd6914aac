import type { AnyBound } from "../../model/index.ts";
import type { Draw, Process } from "../../tools/simulator/index.ts";
import type { Stage } from "./exercise.setup.ts";

/** `n` processes with the same stack. */
export const peers = (n: number, stack: AnyBound): readonly Process[] =>
  Array.from({ length: n }, (_, node) => ({ name: `p${node}`, stack }));

/**
 * Appends a random letter to a name, so that a hand-in can't guess the text. The exhaustive stage gets the plain name,
 * because its search would branch on the draw.
 */
export const unguessable = (name: string, draw: Draw, stage: Stage): string =>
  stage === "exhaustive" ? name : `${name}${draw.pick("letter", [..."abcdefghijklmnopqrstuvwxyz"])}`;

/** `a` for 0, `b` for 1, and so on. */
export const letterOf = (index: number): string => String.fromCharCode("a".charCodeAt(0) + (index % 26));

export const minorityOf = (n: number): number => Math.floor((n - 1) / 2);
