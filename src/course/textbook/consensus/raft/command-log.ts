import type { Module } from "../../../../model/index.ts";
import { logIgnored, type ReplicatedLog } from "../../../../service/consensus/raft/replicated-log.ts";
import type { CommandLog } from "../log/command-log.ts";
import type { CommittedCommands } from "./figure-2-types.ts";

/** Offers `raft` as a `CommandLog`, the port that it shares with the other replicated logs. It takes no snapshots. */
export const raftCommandLog = <Command>(): Module<{
  provides: CommandLog<Command>;
  uses: { raft: ReplicatedLog<Command, never> };
  state: { requests: number };
}> => ({
  name: "Raft as a command log",
  source: "Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm",
  init: () => ({ requests: 0 }),
  upon: {
    request: { propose: (s, io, command) => io.raft.propose(s.requests++, command) },
    raft: { ...logIgnored, committed: (_s, io, index, _term, command) => io.up.committed(index, command) },
  },
});

/** Offers the Raft of figure 2 as a `CommandLog`. */
export const figure2CommandLog = <Command>(): Module<{
  provides: CommandLog<Command>;
  uses: { raft: CommittedCommands<Command | null> };
  state: Record<never, never>;
}> => ({
  name: "figure 2 as a command log",
  source: "Ongaro and Ousterhout 2014, section 8",
  init: () => ({}),
  upon: {
    request: { propose: (_s, io, command) => io.raft.propose(command) },
    raft: {
      // A new leader proposes a no-op, because entries of earlier terms are committed only together with an entry of
      // the leader's own term.
      elected: (_s, io) => io.raft.propose(null),
      committed: (_s, io, index, _term, command) => io.up.committed(index, command),
    },
  },
});
