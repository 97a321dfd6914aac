/**
 * A process of the system. Ids are dense (0, 1, 2 …) within a scenario, so that they can index arrays. The brand is
 * optional: a number literal is a valid id, but an id can't be used as a term or an index by mistake.
 */
export type NodeId = number & { readonly brand?: "NodeId" };

/** The number of an event in its run, from 0. Trace events refer to their cause by it. */
export type EventId = number & { readonly brand?: "EventId" };

/** How often a process was restarted: 0 at first boot, plus one for each recovery. */
export type Incarnation = number & { readonly brand?: "Incarnation" };

/** A process and the group that it works with, which includes itself. */
export interface Site {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
}

/**
 * One value per member of a group, indexed by id. Processes outside the group get a value too, so the array has no
 * holes. Each call creates new values.
 */
export const perNode = <T>(nodes: readonly NodeId[], make: (node: NodeId) => T): T[] => {
  const last = Math.max(-1, ...nodes);
  const values: T[] = [];
  for (let node = 0; node <= last; node++) values.push(make(node));
  return values;
};

/** The smallest majority of `n` processes: any two majorities intersect. */
export const majorityOf = (n: number): number => Math.floor(n / 2) + 1;
