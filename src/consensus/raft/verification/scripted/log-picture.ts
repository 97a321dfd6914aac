import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, type Goal, scenario } from "../../../../simulate/index.ts";
import { raft } from "../../raft.ts";
import { figure2Rules } from "../../raft-rules.ts";
import type { RaftState } from "../../raft-state.ts";
import { raftProperties } from "../invariants/figure-3.ts";
import { bareSessions } from "../scenarios/bare-sessions.ts";

/** The logs of all servers, as lectures draw them: for each server, the terms of its entries from index 1 on. */
export type LogPicture = readonly (readonly number[])[];

type Look = Parameters<Goal["reached"]>[0];

const termsIn = (look: Look, node: number): readonly number[] =>
  (look.log(node, "", "entries")?.entries ?? []).map((entry) => (entry as { readonly term: number }).term);

const isPrefix = (part: readonly number[], whole: readonly number[]): boolean =>
  part.length <= whole.length && part.every((term, at) => term === whole[at]);

/** Prunes the states that cannot lead to these logs: a server has another entry, or a later term. */
const contradictions = (logs: LogPicture, term: number): NonNullable<Goal["avoids"]> => ({
  text: `a log has an entry that is not in the picture, or a server a term after ${term}`,
  states: (look) =>
    logs.some(
      (log, node) => !isPrefix(termsIn(look, node), log) || (look.state(node, "") as RaftState).currentTerm > term,
    ),
});

/** Two goals for a term: its leader has appended its first entry, and the logs match the picture up to that term. */
const goalsOfTerm = (picture: LogPicture, term: number): readonly Goal[] => {
  const logs = picture.map((log) => log.filter((each) => each <= term));
  const avoids = contradictions(logs, term);
  const begins = (look: Look, node: number): boolean => {
    const { role, currentTerm } = look.state(node, "") as RaftState;
    return role === "leader" && currentTerm === term && termsIn(look, node).at(-1) === term;
  };
  return [
    {
      id: `begins-${term}`,
      text: `a leader of term ${term} has its first entry`,
      reached: (look) => logs.some((log, node) => log.includes(term) && begins(look, node)),
      avoids,
    },
    {
      id: `term-${term}`,
      text: logs.map((log, node) => `s${node + 1}: ${log.join(" ")}`).join(", "),
      reached: (look) => logs.every((log, node) => log.join() === termsIn(look, node).join()),
      avoids,
    },
  ];
};

/**
 * Splits the search for a picture into intermediate goals, two for each term, in ascending order. Each search prunes
 * the states that contradict the picture. So it misses runs that need entries which are later overwritten.
 */
export const goalsOfLogs = (picture: LogPicture): readonly Goal[] =>
  [...new Set(picture.flat())].sort((one, other) => one - other).flatMap((term) => goalsOfTerm(picture, term));

/** A scenario whose goals lead to a picture. Its servers follow figure 2, and the last one receives one command. */
export const logsScenario = (id: string, title: string, picture: LogPicture): AnyScenario => {
  const goals = goalsOfLogs(picture);
  const ids = goals.map((goal) => goal.id);
  const stages = `--stages ${ids.slice(0, -1).join()} --goal ${ids.at(-1)}`;
  return scenario({
    id,
    rows: [63, 64],
    title,
    about: `A question of MIT's lectures: could these logs be? The first entry of a term is its leader's own. \`npx quorate explore ${id} ${stages} --timeouts 7\` looks for a run that leads to the picture, and draws it.`,
    model: { network: "reliable", nodes: "crash-recovery", timing: "asynchronous" },
    parameters: {},
    setup: () => {
      const one = stack(raft<string, string>({ rules: figure2Rules }), {
        sessions: stack(bareSessions(), { links: network("raft") }),
      });
      return {
        processes: picture.map((_, node) => ({ name: `s${node + 1}`, stack: one })),
        workload: () => [{ node: picture.length - 1, calls: [{ request: "propose", args: [1, "x"] }] }],
        properties: raftProperties(""),
        goals,
        faults: { crashes: 0 },
      };
    },
  });
};

/** Searches for a run that ends in the three logs of the picture. */
export const couldTheseLogsBe: AnyScenario = logsScenario(
  "raft/could-these-logs-be",
  "Three logs: 3, 3 3 4 and 3 3 5",
  [[3], [3, 3, 4], [3, 3, 5]],
);
