import { type AnyBound, type Bound, network, stack } from "../../../../model/index.ts";
import type { Draw, Process, Script } from "../../../../tools/simulator/index.ts";
import { type EventClock, type StampedLinks, stampedLinks } from "./stamped-links.ts";

/** Processes that timestamp their events, directly on the network. */
export const stamping = <S extends object, Stamp>(n: number, clock: EventClock<S, Stamp>): readonly Process[] => {
  const bound: Bound<StampedLinks<string, Stamp>> = stack(stampedLinks<string, S, Stamp>(clock), { links: network() });
  return Array.from({ length: n }, (_, node) => ({ name: processName(node), stack: bound as AnyBound }));
};

/** Names processes A, B, C … like the figures in textbooks. */
export const processName = (node: number): string => String.fromCharCode(65 + node);

/**
 * Every process performs the given number of actions, each a local event or a message to another process, with unique
 * labels.
 */
export const everybodyTalks =
  (n: number, events: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      resumes: true,
      calls: Array.from({ length: events }, (_, count) => {
        const name = `${processName(node).toLowerCase()}${count + 1}`;
        const afterMs = draw.pause("pause", 30);
        if (draw.chance("local", 0.3)) return { request: "local", args: [name], afterMs };
        return { request: "send", args: [(node + 1 + draw.below("receiver", n - 1)) % n, name], afterMs };
      }),
    }));

/** Enough time for the conversation. Nothing is pending afterwards, because the properties only check past events. */
export const conversationTimes: { readonly windowMs: number; readonly patienceMs: number } = {
  windowMs: 150,
  patienceMs: 300,
};
