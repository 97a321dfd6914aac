import type { NodeId } from "../../../../model/index.ts";
import type { Entry } from "../../../../service/consensus/raft/messages.ts";
import type { TermAndVote } from "../../../../service/consensus/raft/raft-state.ts";
import type { LinePattern, Placeholders } from "./line-patterns.ts";
import type { ScriptedCluster } from "./scripted-cluster.ts";
import { doubtText, membersText, nameOf, roleText } from "./transcript-text.ts";

/** Describes the cluster's actual state in the words of a script, such as `s2 follows s1 in term 1`. */
type Describe = (cluster: ScriptedCluster, parts: Placeholders) => string;

const orNothing = (words: readonly string[]): string => (words.length === 0 ? "nothing" : words.join(" "));

const role: Describe = (cluster, { s }) => `${nameOf(s)} ${roleText(cluster.servers[s]!.state)}`;

const doubt: Describe = (cluster, { s }) => `${nameOf(s)} ${doubtText(cluster.servers[s]!.state.doubt)}`;

/**
 * Formats a server's log as the terms of its entries, such as `1 1 2`. If a snapshot has replaced the entries up to
 * index 3, the text starts with `..3`.
 */
const logText = (cluster: ScriptedCluster, node: NodeId): string => {
  const { first, entries } = cluster.servers[node]!.log;
  const terms = entries.map((entry) => `${(entry as Entry<string>).term}`);
  return orNothing(first > 1 ? [`..${first - 1}`, ...terms] : terms);
};

const progressText = (cluster: ScriptedCluster, { s, to }: Placeholders): string => {
  const progress = cluster.servers[s]!.state.leading?.progress[to];
  return progress === null || progress === undefined
    ? `${nameOf(s)} does not see ${nameOf(to)}`
    : `${nameOf(s)} sees ${nameOf(to)} in ${progress.phase} at ${progress.matchIndex}`;
};

const voteText = (cluster: ScriptedCluster, { s }: Placeholders): string => {
  const { term, votedFor } = (cluster.servers[s]!.record("termAndVote") ?? { term: 0, votedFor: null }) as TermAndVote;
  return `${nameOf(s)} voted for ${votedFor === null ? "no server" : nameOf(votedFor)} in term ${term}`;
};

const expectation = (form: string, handler: Describe): LinePattern<Describe> => ({ form, handler });

/**
 * The assertions that a script can make, such as `then s1 leads in term 1`. Each handler describes the actual state in
 * the same words. The assertion passes if that description equals the text after `then`.
 */
export const expectations: readonly LinePattern<Describe>[] = [
  expectation("S leads in term N", role),
  expectation("S follows TO in term N", role),
  expectation("S follows no leader in term N", role),
  expectation("S is a pre-candidate in term N", role),
  expectation("S is a candidate in term N", role),
  expectation("S voted for TO in term N", voteText),
  expectation("S voted for no server in term N", voteText),
  expectation("S trusts its log", doubt),
  expectation("S doubts its log", doubt),
  expectation("S doubts its last write", doubt),
  expectation("S holds N configurations", (cluster, { s }) => {
    const entries = cluster.servers[s]!.log.entries as readonly Entry<string>[];
    return `${nameOf(s)} holds ${entries.filter(({ kind }) => kind === "configuration").length} configurations`;
  }),
  expectation("S holds WORDS", (cluster, { s }) => `${nameOf(s)} holds ${logText(cluster, s)}`),
  expectation(
    "S has committed N",
    (cluster, { s }) => `${nameOf(s)} has committed ${cluster.servers[s]!.state.commitIndex}`,
  ),
  expectation(
    "S has applied WORDS",
    (cluster, { s }) => `${nameOf(s)} has applied ${orNothing(cluster.seen(s).applied)}`,
  ),
  expectation(
    "S has refused WORDS",
    (cluster, { s }) => `${nameOf(s)} has refused ${cluster.seen(s).refused.at(-1) ?? "nothing"}`,
  ),
  expectation(
    "S has answered WORDS",
    (cluster, { s }) => `${nameOf(s)} has answered ${orNothing(cluster.seen(s).answered)}`,
  ),
  expectation("S sees TO in WORDS at N", progressText),
  expectation("S does not see TO", progressText),
  expectation("S has members WORDS", (cluster, { s }) => {
    const { configurations } = cluster.servers[s]!.state;
    return `${nameOf(s)} has members ${membersText(configurations.at(-1)!.configuration)}`;
  }),
  expectation("N entries are in transit to S", (cluster, { s }) => {
    const count = cluster.flights
      .filter(({ to }) => to === s)
      .reduce((sum, { message }) => sum + (message.kind === "AppendEntries" ? message.entries.length : 0), 0);
    return `${count} entries are in transit to ${nameOf(s)}`;
  }),
  expectation("N KIND are in transit to S", (cluster, { s, kind }) => {
    const count = cluster.flights.filter(({ to, message }) => to === s && message.kind === kind).length;
    return `${count} ${kind} are in transit to ${nameOf(s)}`;
  }),
];
