import type { NodeId, SystemModel } from "../../../../../model/index.ts";
import type { RaftOptions } from "../../../../../service/consensus/raft/raft-options.ts";
import type { AnyProperty } from "../../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Fault,
  type FaultBudget,
  type Script,
  scenario,
} from "../../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../../textbook/consensus/raft/labels.setup.ts";
import { readCall, writeCall } from "../../../../textbook/registers/register-workload.setup.ts";
import type { RaftChanges } from "../../known-bugs.ts";
import { raftGuarantees, raftServer } from "../../scenarios/cluster.ts";
import type { RegisterOnLogOptions } from "../../scenarios/register-on-log.ts";

/**
 * A test case in the style of MIT's Raft lab: the faults to inject, the client requests, and the properties to check.
 */
export interface Lesson {
  readonly name: string;
  readonly title: string;
  readonly servers: number;
  /** Faults to inject at fixed times. */
  readonly plan?: readonly Fault[];
  /** How many faults of each kind the simulator may inject at random, in addition to those in `plan`. */
  readonly faults?: FaultBudget;
  /** For how long faults may be injected, in simulated milliseconds from the start of the run. */
  readonly windowMs: number;
  readonly workload: readonly Script[];
  /** Properties to check in addition to Raft's standard guarantees. */
  readonly properties?: readonly AnyProperty[];
  /** Whether messages are lost, duplicated and delayed. */
  readonly isUnreliable?: boolean;
  readonly options?: RaftOptions<string>;
  /**
   * Servers that start late and are not initial members. Maps a server's id to its start time in simulated
   * milliseconds.
   */
  readonly late?: { readonly [node: number]: number };
  readonly register?: RegisterOnLogOptions;
  /** Names of code paths in Raft, such as "sends a snapshot". The test fails unless some run reaches each of them. */
  readonly marks?: readonly string[];
}

/** Returns the server ids from 0 to `n - 1`, except those in `nodes`. For example, `others(3, 1)` is `[0, 2]`. */
export const others = (n: number, ...nodes: readonly NodeId[]): readonly NodeId[] =>
  Array.from({ length: n }, (_, node) => node).filter((node) => !nodes.includes(node));

/** A network partition that separates the servers in `left` from the rest, between the times `at` and `until`. */
export const partition = (n: number, left: readonly NodeId[], at: number, until: number): Fault => ({
  kind: "partition",
  at,
  until,
  form: "full",
  left,
  right: others(n, ...left),
});

/** Crashes a server, and restarts it later. */
export const crash = (node: NodeId, at: number, recoverAt: number): Fault => ({ kind: "crash", at, node, recoverAt });

/** A client that sends `count` writes to the server `node`, one after the other, starting at the time `from`. */
export const writes = (node: NodeId, from: number, count: number, everyMs = 0, value = "v"): Script => ({
  node,
  calls: Array.from({ length: count }, (_, at) =>
    writeCall(`${value}${node + 1}.${from}.${at + 1}`, at === 0 ? from : everyMs),
  ),
  resumes: true,
});

/** An operator who asks the server `node`, at the time `from`, to add `voters` to the cluster. */
export const addVoters = (node: NodeId, from: number, voters: readonly NodeId[]): Script => ({
  node,
  calls: [{ request: "changeMembers", args: [{ voters }], afterMs: from }],
  resumes: true,
});

/** A client that sends one read to the server `node` at the time `from`. */
export const readAt = (node: NodeId, from: number): Script => ({ node, calls: [readCall(from)], resumes: true });

const model: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" };

const none: FaultBudget = { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 };

const timely = { loss: 0, duplication: 0, gstMs: 0, chaosDelayMsMax: 0, delayMsMax: 3, syncMsMax: 2 } as const;
const untimely = { loss: 0.1, duplication: 0.05, gstMs: 0, chaosDelayMsMax: 0, delayMsMax: 27, syncMsMax: 5 } as const;

/** The first server has the shortest timeout, so it is always the first leader. */
const electionTimeoutMs = (node: NodeId, unit: number): number => unit * (node === 0 ? 1 : 2.2);

/** Builds the scenario of a lesson. */
export const lesson = (given: Lesson): AnyScenario => {
  const { name, title, servers, plan = [], faults = {}, windowMs, workload, properties = [], isUnreliable } = given;
  const { late = {} } = given;
  const founders = others(servers).filter((node) => late[node] === undefined);
  const unit = isUnreliable === true ? 120 : 60;
  return scenario({
    id: `raft/course/${name}`,
    title,
    model,
    labels: raftLabels,
    parameters: {},
    setup: (_parameters, _model, rules: Partial<RaftChanges>) => ({
      processes: Array.from({ length: servers }, (_, node) => ({
        name: `s${node + 1}`,
        startsAtMs: late[node] ?? 0,
        stack: raftServer(
          {
            heartbeatMs: 25,
            electionTimeoutMs: electionTimeoutMs(node, unit),
            voters: founders.includes(node) ? founders : [],
            ...given.options,
          },
          rules,
          given.register,
          { resendMs: isUnreliable === true ? 60 : 20, attemptsMax: 3 },
        ),
      })),
      workload: () => workload,
      properties: [...raftGuarantees(), ...properties],
      plan,
      f: 0,
      faults: { ...none, ...faults },
      windowMs,
      patienceMs: 4_000,
      // A lesson's properties expect its scripted faults and calls at their times.
      dials: { ...(isUnreliable === true ? untimely : timely), knobs: "as set" },
    }),
  });
};
