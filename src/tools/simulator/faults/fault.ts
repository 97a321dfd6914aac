import type { NodeId } from "../../../model/index.ts";

/**
 * How a Byzantine node misbehaves.
 * - `fabricate`: it withholds messages, reveals them late, and builds new ones from everything that it knows and can
 *   sign.
 * - `twins`: it runs twice with one key, and each copy talks to a part of the others. In some runs it also fabricates.
 * - `arbitrary`: it may send any message of the vocabulary, or else any that it has seen.
 * - `silent`, `replay`: it drops or repeats messages.
 * - `forge`, `equivocate`: it changes one field of a message, for any receiver or always for the same ones.
 */
export type Behaviour = "silent" | "equivocate" | "forge" | "replay" | "arbitrary" | "fabricate" | "twins";

/**
 * Which links a partition cuts. `full`: all links between two groups. `one-way`: only those from `left` to `right`.
 * `bridge`: like `full`, but one node stays connected to both groups.
 */
export type PartitionForm = "full" | "one-way" | "bridge";

/**
 * What a damaged disk loses.
 * - `cut log`: the writes since the fault began.
 * - `lost log`: everything.
 * - `last write`: like `cut log`, but the host can't tell the loss from a torn write.
 * - `flipped bit`: one bit in a file of the state machine. It goes unnoticed until a read finds it, or the scan at the
 *   end of the fault does.
 * - `cut file`: the end of a file of the state machine.
 * - `lost file`: a whole file of the state machine.
 */
export type DamageForm = "cut log" | "lost log" | "last write" | "flipped bit" | "cut file" | "lost file";

/** One injected fault, as plain data. Times are virtual milliseconds. */
export type Fault =
  /**
   * Crashes a node. With `outputs`, the node first emits that many more outputs, so it can crash in the middle of a
   * step.
   */
  | {
      readonly kind: "crash";
      readonly at: number;
      readonly node: NodeId;
      readonly outputs?: number;
      readonly recoverAt?: number;
    }
  | { readonly kind: "pause"; readonly at: number; readonly until: number; readonly node: NodeId }
  | {
      readonly kind: "slow";
      readonly at: number;
      readonly until: number;
      readonly node: NodeId;
      readonly factor: number;
    }
  | {
      readonly kind: "partition";
      readonly at: number;
      readonly until: number;
      readonly form: PartitionForm;
      readonly left: readonly NodeId[];
      readonly right: readonly NodeId[];
    }
  /** Syncs take `factor` times as long. A factor of a million stalls the disk. */
  | {
      readonly kind: "slow-disk";
      readonly at: number;
      readonly until: number;
      readonly node: NodeId;
      readonly factor: number;
    }
  /** Writes fail, and the first failed write crashes the node. */
  | { readonly kind: "full-disk"; readonly at: number; readonly until: number; readonly node: NodeId }
  /**
   * Another program takes the free space, until `until` or for good. The node keeps running on its reserve, if it has
   * one. A write that doesn't fit waits for space, and holds back the node's later outputs.
   */
  | {
      readonly kind: "disk-stays-full";
      readonly at: number;
      readonly until?: number;
      readonly node: NodeId;
      readonly hasReserve: boolean;
    }
  /**
   * Reads of a state machine's files fail or return a flipped bit. A node that detects this crashes, and stays down
   * until the fault ends.
   */
  | { readonly kind: "bad-reads"; readonly at: number; readonly until: number; readonly node: NodeId }
  /** The disk loses synced data, and the node restarts. The fault is skipped if `f` other nodes are still repairing. */
  | {
      readonly kind: "damaged-disk";
      readonly at: number;
      readonly until: number;
      readonly node: NodeId;
      readonly form: DamageForm;
    }
  /**
   * A restore from backups. The nodes' disks are copied at `at`. At `until` the nodes crash, and restart from the
   * copies.
   */
  | { readonly kind: "set-back"; readonly at: number; readonly until: number; readonly nodes: readonly NodeId[] }
  /** The wall clock jumps by `byMs`; the monotonic clock does not. */
  | { readonly kind: "clock-step"; readonly at: number; readonly node: NodeId; readonly byMs: number }
  /** From then on, both clocks of the node run fast by `partsPerMillion` (slow, if it is negative). */
  | { readonly kind: "clock-drift"; readonly at: number; readonly node: NodeId; readonly partsPerMillion: number }
  /** A positive leap second: every wall clock repeats one second. */
  | { readonly kind: "leap-second"; readonly at: number }
  /** The node is Byzantine for the whole run. */
  | { readonly kind: "byzantine"; readonly at: number; readonly node: NodeId; readonly behaviour: Behaviour };

/** The links that a partition cuts. */
export type Sides = Pick<Extract<Fault, { readonly kind: "partition" }>, "form" | "left" | "right">;

/** The kinds of fault. */
export type FaultKind = Fault["kind"];

/**
 * Limits on the faults of one run. Each run picks a random subset of the kinds, then their number and times. The system
 * model takes precedence: crash-stop processes never recover, and synchronous processes are never paused.
 *
 * A harsh run also injects faults in reaction to the protocol's actions. A limit of 0 rules out a kind for these aimed
 * faults too. Positive limits do not apply to them, except for `crashes`.
 */
export interface FaultBudget {
  /** Maximum number of crashes. In a crash-stop model, each hits a different node. Default: the scenario's `f`. */
  readonly crashes?: number;
  /** Maximum downtime of a node that recovers, in milliseconds. Default: half of the fault window. */
  readonly downMsMax?: number;
  /** The nodes that may crash, pause or be Byzantine. Default: all. */
  readonly candidates?: readonly NodeId[];
  readonly partitions?: number;
  readonly forms?: readonly PartitionForm[];
  readonly pauses?: number;
  readonly slowNodes?: number;
  readonly slowDisks?: number;
  readonly fullDisks?: number;
  /**
   * Maximum number of disks that fill up while their node keeps running. Half of them stay full permanently. Nodes can
   * query their disk space only if this is set, which may be to 0.
   */
  readonly lastingFullDisks?: number;
  /** Maximum number of periods in which a node's files can't be read. */
  readonly badReads?: number;
  /**
   * Maximum number of times that a disk loses synced data. It applies only to stacks with a module that declares
   * `keptTwice`. If it is set, a crash may also leave a torn write, which the node must treat as a possible loss of
   * data.
   */
  readonly damagedDisks?: number;
  /** Maximum number of restores. A restore resets the disks of all candidates to an earlier moment of the run. */
  readonly setBacks?: number;
  /**
   * The name of a request that models the operator's part in a restore. After its disk was restored, a process receives
   * this request at every start, with the times of the copy and of the restore in microseconds. Without such a request,
   * a restore looks like a crash.
   */
  readonly setBackRequest?: string;
  readonly clockSteps?: number;
  readonly clockStepMsMax?: number;
  readonly clockDrifts?: number;
  readonly driftPartsPerMillionMax?: number;
  readonly leapSeconds?: number;
  /** Maximum number of Byzantine nodes. Default in a Byzantine model: the scenario's `f`, or 1 if it has none. */
  readonly traitors?: number;
  /** The behaviours to draw from. Default: `fabricate` and `twins`, and with a vocabulary also `arbitrary`. */
  readonly behaviours?: readonly Behaviour[];
  /**
   * In a Byzantine model, lets correct processes crash and recover, as in the crash-recovery model. Use it if the
   * protocol persists the state that it needs after a restart. A process that recovers does not count towards `f`.
   */
  readonly restarts?: boolean;
  /**
   * Gives the traitors one more valid key, that of an identity outside the scenario, such as a faulty client. Its id is
   * the number of processes.
   */
  readonly outsider?: boolean;
  /**
   * When a Byzantine node may send: `at every step` (the default), or `in turn`, only in
   * place of its protocol's messages. `in turn` is enough for round-based protocols that ignore messages from other
   * rounds, and it makes an exhaustive search finite.
   */
  readonly traitorsSpeak?: "at every step" | "in turn";
  /**
   * Allows one of the `f` failures to be a node that can send but never receives again. Liveness does not apply to that
   * node.
   */
  readonly deafens?: boolean;
  /**
   * With `separate`, a crash may keep only some of the writes of one step. Default: `whole`, which makes them atomic.
   */
  readonly writes?: "whole" | "separate";
}

/** Whether the budget lets the node crash, pause or be Byzantine. */
export const isCandidate = (budget: FaultBudget | undefined, node: NodeId): boolean =>
  budget?.candidates?.includes(node) ?? true;
