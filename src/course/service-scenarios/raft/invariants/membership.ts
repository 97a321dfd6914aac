import { equal, type NodeId } from "../../../../model/index.ts";
import { processNames } from "../../../../tools/checkers/properties/process-names.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type RunSite,
} from "../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../../textbook/consensus/invariants/stepped.setup.ts";
import {
  entryIn,
  inForce,
  logAt,
  type Members,
  type Server,
  serverAt,
  snapshotAt,
} from "../../../textbook/consensus/raft/invariants/server-view.setup.ts";

/** A configuration, and the index from which it is in force. */
interface From {
  readonly index: number;
  readonly configuration: Members;
}

const isSameMembers = (some: Members, others: Members): boolean =>
  equal(some.voters, others.voters) &&
  equal(some.votersOutgoing, others.votersOutgoing) &&
  equal(some.learners, others.learners);

const textOf = ({ voters, votersOutgoing, learners }: Members): string =>
  [
    `voters ${processNames(...voters)}`,
    ...(votersOutgoing.length === 0 ? [] : [`old voters ${processNames(...votersOutgoing)}`]),
    ...(learners.length === 0 ? [] : [`learners ${processNames(...learners)}`]),
  ].join("; ");

/**
 * The latest configuration on disk: from the log after the snapshot, or else from the snapshot. Null if neither has
 * one.
 */
const latestOnDisk = (look: Inspection, node: NodeId, path: string): From | null => {
  const { lastIncludedIndex, configuration } = snapshotAt(look, node, path);
  const log = logAt(look, node, path);
  for (let index = log.first + log.entries.length - 1; index > lastIncludedIndex; index--) {
    const entry = entryIn(log, index);
    if (entry?.configuration !== undefined) return { index, configuration: entry.configuration };
  }
  return configuration === undefined ? null : { index: lastIncludedIndex, configuration };
};

/**
 * The configuration in force at a server is the latest one in its log, or else the one in its snapshot, or else the
 * initial one. This must also hold after the log was truncated, after a snapshot was installed, and after a restart.
 * Ongaro 2014, 4.1.
 */
export const configurationFromLog = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; first: Members | null; readonly indexes: number[] }>({
    id: "ConfigurationFromLog",
    kind: "safety",
    text: "A server's current configuration comes from its log or its snapshot.",
    init: ({ nodes }: RunSite) => ({ nodes, first: null, indexes: nodes.map(() => 0) }),
    on(s, { kind, node }) {
      if (kind === "crash") s.indexes[node] = 0;
    },
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        const present = server === undefined ? undefined : inForce(server);
        if (present === undefined) continue;
        const latest = latestOnDisk(look, node, path);
        if (latest === null) s.first ??= present;
        const { index, configuration } = latest ?? { index: 0, configuration: s.first! };
        if (index !== s.indexes[node]) report.premise();
        s.indexes[node] = index;
        if (isSameMembers(present, configuration)) continue;
        report.violated(
          `process ${processNames(node)} uses ${textOf(present)}, and the latest configuration on its disk, from index ${index}, has ${textOf(configuration)}`,
          look.event,
        );
      }
    },
  });

interface Committed {
  readonly nodes: readonly NodeId[];
  /** Entries are known up to this index. */
  upTo: number;
  /** All configurations that were committed, in the order of the log. */
  readonly configurations: From[];
  /** The index of the snapshot that was checked last, by node. */
  readonly snapshots: number[];
}

/** Records the newly committed configurations, from the first server that knows of their commit. */
const learnCommitted = (s: Committed, look: Inspection, node: NodeId, path: string): void => {
  const server = serverAt(look, node, path);
  if (server === undefined) return;
  const [oldest] = server.configurations ?? [];
  if (s.configurations.length === 0 && oldest?.index === 0) s.configurations.push(oldest);
  if (server.commitIndex <= s.upTo) return;
  const log = logAt(look, node, path);
  for (let index = s.upTo + 1; index <= server.commitIndex; index++) {
    const configuration = entryIn(log, index)?.configuration;
    if (configuration !== undefined) s.configurations.push({ index, configuration });
  }
  s.upTo = server.commitIndex;
};

/**
 * A snapshot replaces the log up to its index, including the membership. So it holds the latest committed configuration
 * at that index, not a later configuration of its server. Ongaro and Ousterhout 2014, section 7.
 */
export const snapshotHasConfiguration = (path: string): AnyProperty =>
  property<Committed>({
    id: "SnapshotHasConfiguration",
    kind: "safety",
    text: "A snapshot holds the configuration that was committed last at its index.",
    init: ({ nodes }: RunSite) => ({ nodes, upTo: 0, configurations: [], snapshots: nodes.map(() => 0) }),
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        learnCommitted(s, look, node, path);
        const { lastIncludedIndex, configuration } = snapshotAt(look, node, path);
        if (configuration === undefined || lastIncludedIndex === s.snapshots[node]) continue;
        s.snapshots[node] = lastIncludedIndex;
        const committed = s.configurations.findLast(({ index }) => index <= lastIncludedIndex);
        if (committed === undefined) continue;
        report.premise();
        if (isSameMembers(configuration, committed.configuration)) continue;
        report.violated(
          `the snapshot of process ${processNames(node)} at index ${lastIncludedIndex} has ${textOf(configuration)}, and what is committed there, from index ${committed.index}, is ${textOf(committed.configuration)}`,
          look.event,
        );
      }
    },
  });

/**
 * A leader appends a new configuration to its log only once the previous configuration is committed. Ongaro 2014, 4.1
 * and 4.3.
 */
export const oneChangeAtATime = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly latest: number[] }>({
    id: "OneChangeAtATime",
    kind: "safety",
    text: "A leader appends a configuration only once the one before it is committed.",
    init: ({ nodes }: RunSite) => ({ nodes, latest: nodes.map(() => 0) }),
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        if (server === undefined) continue;
        const { configurations = [], commitIndex, currentTerm, role } = server;
        const latest = configurations[configurations.length - 1]!;
        const before = configurations[configurations.length - 2];
        const isNew = latest.index > s.latest[node]!;
        s.latest[node] = latest.index;
        if (role !== "leader" || !isNew || before === undefined) continue;
        if (entryIn(logAt(look, node, path), latest.index)?.term !== currentTerm) continue;
        report.premise();
        if (before.index > commitIndex)
          report.violated(
            `process ${node}, leader of term ${currentTerm}, appends a configuration at index ${latest.index} while the one at index ${before.index} is not committed`,
            look.event,
          );
      }
    },
  });

/** What must be true of configurations while members change. */
export const membershipInvariants = (path: string): readonly AnyProperty[] => [
  configurationFromLog(path),
  snapshotHasConfiguration(path),
  oneChangeAtATime(path),
];

/** The latest indications that the user of the log received, by node. */
interface Told {
  readonly nodes: readonly NodeId[];
  readonly members: (Members | null)[];
  readonly leaders: (readonly unknown[] | null)[];
}

const isToldMembers = (told: Members | null, present: Members): boolean =>
  told !== null && (told === present || isSameMembers(told, present));

/**
 * Whether the latest leadership indication is current. After a restart, a follower without a leader need not indicate
 * anything.
 */
const isToldLeader = (told: readonly unknown[] | null, { role, currentTerm, leader }: Server): boolean =>
  told === null
    ? role === "follower" && leader === null
    : told[0] === role && told[1] === currentTerm && told[2] === leader;

/**
 * The user of the log knows the members and the leader: after each step, the latest indications match the server's
 * state. The property must watch a port inside the process, where indications do not wait for the disk.
 */
export const indicationsAreCurrent = (path: string): AnyProperty =>
  property<Told>({
    id: "IndicationsAreCurrent",
    kind: "safety",
    port: path,
    text: "The log has told its user the current members and the current leader.",
    init: ({ nodes }: RunSite) => ({ nodes, members: nodes.map(() => null), leaders: nodes.map(() => null) }),
    on(s, { kind, name, node, args }, report) {
      if (kind === "crash") {
        s.members[node] = null;
        s.leaders[node] = null;
      } else if (kind === "indication" && name === "membership") {
        report.premise();
        s.members[node] = args[0] as Members;
      } else if (kind === "indication" && name === "leadership") s.leaders[node] = args;
    },
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        const present = server === undefined ? undefined : inForce(server);
        if (server === undefined || present === undefined) continue;
        const members = s.members[node]!;
        if (!isToldMembers(members, present))
          report.violated(
            `process ${processNames(node)} uses ${textOf(present)}, and its user last received ${members === null ? "nothing" : textOf(members)}`,
            look.event,
          );
        const leader = s.leaders[node]!;
        if (!isToldLeader(leader, server))
          report.violated(
            `process ${node} is a ${server.role} in term ${server.currentTerm} with leader ${server.leader}, and its user last received ${leader?.join(", ") ?? "nothing"}`,
            look.event,
          );
      }
    },
  });
