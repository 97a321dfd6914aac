import type { Bound } from "../../../model/index.ts";
import { pausableTimers } from "../../host/timers/timer-source.ts";
import { type PbftLinks, type PbftService, type PbftStackFactory, pbftStack } from "../pbft/pbft-stack.ts";
import type { ReplicaOverrides } from "./replica-overrides.ts";

/** Changes to the stack of a PBFT replica. */
export interface PbftBuild {
  /** Batches between two checkpoints; the same at all replicas. */
  readonly checkpointEvery?: number;
  /** Wraps the links to the other replicas. */
  readonly peers?: (links: Bound<PbftLinks>) => Bound<PbftLinks>;
  /** Wraps the replica, as its clients see it. */
  readonly replica?: (replica: Bound<PbftService>) => Bound<PbftService>;
}

interface DeprecatedOptions {
  readonly pbft?: PbftBuild;
  readonly holdsTimers?: (() => boolean) | undefined;
}

const stackOf =
  (build: PbftBuild): PbftStackFactory =>
  (options, links) => {
    const { checkpointEvery } = build;
    const changed = checkpointEvery == null ? options : { ...options, checkpointEvery };
    const replica = pbftStack(changed, build.peers?.(links) ?? links);
    return build.replica?.(replica) ?? replica;
  };

/** Translates the deprecated options of a replica into overrides. */
export const deprecatedOverrides = ({ pbft, holdsTimers }: DeprecatedOptions): ReplicaOverrides => ({
  ...(pbft && { pbftStack: stackOf(pbft) }),
  ...(holdsTimers && { timers: pausableTimers(holdsTimers) }),
});
