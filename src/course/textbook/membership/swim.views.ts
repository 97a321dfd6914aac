import type { Cell, Snapshot, StateView, Tone } from "../../../tools/simulator/index.ts";
import type { Belief, MemberStatus, Swim } from "./swim-types.ts";

export const statusTones: { readonly [Status in MemberStatus]: Tone } = {
  alive: "teal",
  suspect: "amber",
  dead: "purple",
  left: "plain",
};

/** A status with its incarnation: `alive #0`. */
export const beliefText = ([, status, incarnation]: Belief): string => `${status} #${incarnation}`;

/** The membership list of each process that is running. */
export const swimViews = ({ names, state, isUp, events, atFault }: Snapshot): readonly StateView[] => {
  const cellOf = (node: number, member: number): Cell => {
    const belief = isUp(node) ? state<Swim["state"]>(node, "").list.get(member) : undefined;
    if (belief === undefined) return { text: "–" };
    const change = events.findLast(
      (one) => one.kind === "answer" && one.node === node && (one.data as Belief)[0] === member,
    );
    return { text: beliefText(belief), tone: atFault.has(change?.id ?? -1) ? "bad" : statusTones[belief[1]] };
  };
  const rows = names.map((name, node) => ({ name: `${name}'s list`, cells: names.map((_, of) => cellOf(node, of)) }));
  return [{ kind: "table", title: "What each member believes", columns: names.map((name) => `about ${name}`), rows }];
};
