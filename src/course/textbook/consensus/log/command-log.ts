import type { Port } from "../../../../model/index.ts";

/**
 * A replicated log, reduced to what Raft, Multi-Paxos, Viewstamped Replication and HotStuff have in common. A module that
 * uses this port runs on any of them.
 */
export interface CommandLog<Command> extends Port {
  readonly requests: {
    /**
     * Offers a command, which must not be null. A replica may ignore it, so offer it to all replicas until it is
     * committed, as `retryingProposer` does. Give each command an id: an equal command counts as a retry, and may or
     * may not be committed again.
     */
    readonly propose: (command: Command) => void;
  };
  readonly indications: {
    /** The next entry is committed; null is a no-op. Indexes have no gaps, and start at 1 again after a restart. */
    readonly committed: (index: number, command: Command | null) => void;
  };
}

/** The most commands that wait for their commit at one replica. It ignores further ones. */
export const pendingCommandsMax = 1_000;
