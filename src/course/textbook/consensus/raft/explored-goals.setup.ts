import type { NodeId } from "../../../../model/index.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import type { Inspection } from "../../../../tools/checkers/index.ts";
import type { Goal, Limit } from "../../../../tools/simulator/index.ts";

/** A server's state. */
const serverAt = (look: Inspection, node: NodeId): RaftState | undefined =>
  look.state(node, "log") as RaftState | undefined;

/** The terms of the entries in a server's log. */
const termsAt = (look: Inspection, node: NodeId): readonly number[] =>
  (look.log(node, "log", "entries")?.entries ?? []).map((entry) => (entry as { readonly term: number }).term);

/**
 * Limits on the terms and on the length of logs, like the state constraints with which TLC checks the specification of
 * Raft.
 */
export const limitsOf = (terms: number, entries: number): readonly Limit[] => [
  { text: `terms up to ${terms}`, within: (look, node) => (serverAt(look, node)?.currentTerm ?? 0) <= terms },
  { text: `logs of at most ${entries} entries`, within: (look, node) => termsAt(look, node).length <= entries },
];

/** A state to reach: the leader, its term, and the terms in each server's log. */
interface Picture {
  readonly leader: NodeId;
  readonly term: number;
  readonly logs: readonly (readonly number[])[];
}

const shows = ({ leader, term, logs }: Picture, look: Inspection): boolean => {
  const server = serverAt(look, leader);
  if (server?.role !== "leader" || server.currentTerm !== term) return false;
  return logs.every((log, node) => log.join() === termsAt(look, node).join());
};

/** The name of a server: `s1` for id 0. */
export const nameOf = (node: NodeId): string => `s${node + 1}`;

const textOf = ({ leader, term, logs }: Picture): string =>
  `${nameOf(leader)} leads in term ${term}: ${logs.map((log, node) => `${nameOf(node)}: ${log.join(" ") || "empty"}`).join(", ")}`;

/**
 * Intermediate goals on the way to figure 8 of the paper, with three servers. Each leader starts its term with an entry
 * of its own.
 */
export const figure8: readonly Goal[] = [
  { leader: 0, term: 1, logs: [[1], [], []] },
  { leader: 2, term: 2, logs: [[1], [], [2]] },
  { leader: 0, term: 3, logs: [[1, 3], [], [2]] },
].map((picture, at) => ({
  id: `figure-8-${"abc"[at]}`,
  text: textOf(picture),
  reached: (look) => shows(picture, look),
  avoids: {
    text: `a server is in a term after ${picture.term}, or a log has what the picture has not`,
    states: (look) =>
      picture.logs.some((log, node) => {
        const own = termsAt(look, node);
        const isAway = own.length > log.length || own.some((term, place) => term !== log[place]);
        return isAway || (serverAt(look, node)?.currentTerm ?? 0) > picture.term;
      }),
  },
}));

/**
 * A goal in which an entry is committed, but one of the three servers knows nothing of it. A search can continue from
 * there to see what a crash does.
 */
export const committedByTwo: Goal = {
  id: "committed-by-two",
  text: "s1 leads in term 1 and takes its first entry for committed, and s3 has heard nothing",
  reached: (look) => (serverAt(look, 0)?.commitIndex ?? 0) > 0,
  avoids: {
    text: "another server is a candidate, s3 has received a message, or a server is down",
    states: (look) =>
      [0, 1, 2].some((node) => {
        const { currentTerm, role } = serverAt(look, node) ?? { currentTerm: 9, role: "follower" };
        return currentTerm > (node === 2 ? 0 : 1) || (node === 1 && role !== "follower");
      }),
  },
};

/**
 * Whether a server has a membership change in its log. That change is then the configuration in force at the server.
 */
const hasChange = (look: Inspection, node: NodeId): boolean => (serverAt(look, node)?.configurations.length ?? 1) > 1;

const isAhead = (look: Inspection, term: number, changing: readonly NodeId[], nodes: readonly NodeId[]): boolean =>
  nodes.some(
    (node) => (serverAt(look, node)?.currentTerm ?? 9) > term || (!changing.includes(node) && hasChange(look, node)),
  );

/**
 * Goals in which two successive leaders each have a membership change that no other server has received. A search can
 * continue from there to see whether the changes conflict.
 */
export const twoChanges = (n: number): readonly Goal[] => {
  const nodes = Array.from({ length: n }, (_, node) => node);
  return [0, 1].map((leader) => {
    const term = leader + 1;
    const changing = nodes.slice(0, term);
    const others = nodes.slice(term);
    return {
      id: `change-of-${nameOf(leader)}`,
      text: `${nameOf(leader)} leads in term ${term}, and there are changes of members in the logs of ${changing.map(nameOf).join(" and ")} alone`,
      reached: (look) => {
        const server = serverAt(look, leader);
        if (server?.role !== "leader" || server.currentTerm !== term) return false;
        return changing.every((node) => hasChange(look, node)) && !others.some((node) => hasChange(look, node));
      },
      avoids: {
        text: `a server is down or in a term after ${term}, or there are changes in other logs`,
        states: (look) => isAhead(look, term, changing, nodes),
      },
    };
  });
};
