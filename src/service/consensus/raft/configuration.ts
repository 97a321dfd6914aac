import { majorityOf, type NodeId } from "../../../model/index.ts";

/**
 * The members of a cluster. While the voters change, the configuration is *joint*: `votersOutgoing` are the previous
 * voters, and decisions need a majority of each set. Otherwise `votersOutgoing` is empty. Learners receive the log but
 * don't vote. Ids ascend in each list.
 *
 * Source: Ongaro 2014, Consensus: Bridging Theory and Practice, 4.2.1 and 4.3.
 */
export interface Configuration {
  /** The voters. In a joint configuration, the new ones. */
  readonly voters: readonly NodeId[];
  /** The previous voters in a joint configuration. Their majority is needed as well. */
  readonly votersOutgoing: readonly NodeId[];
  /** Members that receive the log but don't vote. */
  readonly learners: readonly NodeId[];
}

/**
 * The new roles of the listed processes; all others keep theirs. A new voter joins as a learner until it has caught up.
 */
export interface MembershipChange {
  /** These become voters. */
  readonly voters?: readonly NodeId[];
  /** These become learners: new members, or voters that are demoted. */
  readonly learners?: readonly NodeId[];
  /** These leave the cluster. */
  readonly removed?: readonly NodeId[];
}

/** A configuration that is not joint. */
export const configurationOf = (voters: readonly NodeId[], learners: readonly NodeId[] = []): Configuration => ({
  voters: ascending(voters),
  votersOutgoing: [],
  learners: ascending(learners),
});

const ascending = (nodes: readonly NodeId[]): NodeId[] => [...new Set(nodes)].sort((one, other) => one - other);

/** Whether the configuration is joint, so that decisions need two majorities. */
export const isJoint = ({ votersOutgoing }: Configuration): boolean => votersOutgoing.length > 0;

/** Whether a process is a voter in either set. */
export const isVoter = ({ voters, votersOutgoing }: Configuration, node: NodeId): boolean =>
  voters.includes(node) || votersOutgoing.includes(node);

/** All processes that receive the log, ascending. */
export const membersOf = ({ voters, votersOutgoing, learners }: Configuration): NodeId[] =>
  ascending([...voters, ...votersOutgoing, ...learners]);

/** The configuration after a change, not joint. */
export const changed = (before: Configuration, change: MembershipChange): Configuration => {
  const { voters = [], learners = [], removed = [] } = change;
  const stays = (node: NodeId): boolean =>
    !voters.includes(node) && !learners.includes(node) && !removed.includes(node);
  return configurationOf([...before.voters.filter(stays), ...voters], [...before.learners.filter(stays), ...learners]);
};

const majorityAgrees = (voters: readonly NodeId[], agrees: (node: NodeId) => boolean): boolean => {
  let count = 0;
  for (const voter of voters) if (agrees(voter)) count++;
  return count >= majorityOf(voters.length);
};

/** Whether enough voters agree: a majority, or in a joint configuration a majority of each set. */
export const hasQuorum = (configuration: Configuration, agrees: (node: NodeId) => boolean): boolean =>
  majorityAgrees(configuration.voters, agrees) &&
  (configuration.votersOutgoing.length === 0 || majorityAgrees(configuration.votersOutgoing, agrees));
