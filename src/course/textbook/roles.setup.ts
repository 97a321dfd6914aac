import type { AnyBound, NodeId } from "../../model/index.ts";
import type { Process } from "../../tools/simulator/index.ts";

/** Consecutive ids. */
export const idsFrom = (first: number, count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, at) => first + at);

/** Processes of one role: `server 1`, `server 2`. */
export const processesOf = (role: string, count: number, stack: AnyBound): readonly Process[] =>
  idsFrom(1, count).map((number) => ({ name: `${role} ${number}`, stack }));
