import { network, stack } from "../../../../model/index.ts";
import { raft } from "../../../../service/consensus/raft/raft.ts";
import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import { type AnyScenario, type Goal, scenario } from "../../../../tools/simulator/index.ts";
import { raftProperties } from "../../../textbook/consensus/raft/invariants/figure-3.properties.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { bareSessions } from "../../../textbook/links/bare-sessions.ts";

/**
 * The logs of all servers, with each entry reduced to its term. In `[[1, 2], [1]]`, the first server has entries of
 * terms 1 and 2, and the second server has one entry of term 1.
 */
export type LogPicture = readonly (readonly number[])[];

type Look = Parameters<Goal["reached"]>[0];

const termsIn = (look: Look, node: number): readonly number[] =>
  (look.log(node, "", "entries")?.entries ?? []).map((entry) => (entry as { readonly term: number }).term);

const isPrefix = (part: readonly number[], whole: readonly number[]): boolean =>
  part.length <= whole.length && part.every((term, at) => term === whole[at]);

/**
 * Tells the search which states to skip: those in which a server's log is not a prefix of its target in `logs`, or a
 * server's term is higher than `term`.
 */
const contradictions = (logs: LogPicture, term: number): NonNullable<Goal["avoids"]> => ({
  text: `a log has an entry that is not in the picture, or a server a term after ${term}`,
  states: (look) =>
    logs.some(
      (log, node) => !isPrefix(termsIn(look, node), log) || (look.state(node, "") as RaftState).currentTerm > term,
    ),
});

/**
 * Returns two search goals for one term. The first is reached when the term's leader has appended its first entry. The
 * second is reached when every server has exactly its entries of `picture` up to and including that term.
 */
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
 * Splits the search for a run that produces the logs in `picture` into smaller searches, two for each term. They skip
 * every state in which a log has an entry that is not in `picture`. So they cannot find a run in which an entry is
 * appended and later overwritten.
 */
export const goalsOfLogs = (picture: LogPicture): readonly Goal[] =>
  [...new Set(picture.flat())].sort((one, other) => one - other).flatMap((term) => goalsOfTerm(picture, term));

/**
 * Builds a scenario in which to search for a run that produces the logs in `picture`. The servers run basic Raft, as in
 * figure 2 of the Raft paper. A client sends one command to the last server.
 */
export const logsScenario = (id: string, title: string, picture: LogPicture): AnyScenario => {
  const goals = goalsOfLogs(picture);
  const ids = goals.map((goal) => goal.id);
  const stages = `--stages ${ids.slice(0, -1).join()} --goal ${ids.at(-1)}`;
  return scenario({
    id,
    title,
    about: `A question of MIT's lectures: could these logs be? The first entry of a term is its leader's own. \`npx quorate explore ${id} ${stages} --timeouts 7\` looks for a run that leads to the picture, and draws it.`,
    model: { network: "reliable", nodes: "crash-recovery", timing: "asynchronous" },
    labels: raftLabels,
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

/** An exercise from MIT's lectures: can three Raft servers end up with logs whose entries have these terms? */
export const couldTheseLogsBe: AnyScenario = logsScenario(
  "raft/could-these-logs-be",
  "Three logs: 3, 3 3 4 and 3 3 5",
  [[3], [3, 3, 4], [3, 3, 5]],
);
