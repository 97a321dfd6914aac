import { assert, type Bound, type Module, network, type Port, stack } from "../../../../model/index.ts";
import { probe } from "../../../../service/consensus/raft/progress.ts";
import { type Raft, raft } from "../../../../service/consensus/raft/raft.ts";
import { logIgnored, type ReplicatedLog as ServiceLog } from "../../../../service/consensus/raft/replicated-log.ts";
import { bareSessions } from "../../links/bare-sessions.ts";

/**
 * The port of the exercise `raft`. Its optional parts, `index`, `snapshot` and `restore`, are the extension for
 * snapshots. A Raft has all three or none. A service that never requests a snapshot can ignore them.
 */
export interface ReplicatedLog extends Port {
  readonly requests: {
    /** A leader appends the command to its log. Any other server ignores it. */
    readonly submit: (command: string) => void;
    /**
     * Hands over the service's state as it was right after `apply(command, index)`. Raft stores it, and discards its
     * log up to that index. It ignores the request if it already has a snapshot of that index or a later one.
     */
    readonly snapshot?: (index: number, state: string) => void;
  };
  readonly indications: {
    /** This server has just become the leader. */
    readonly elected: (term: number) => void;
    /**
     * The next committed command. After a restart, the commands begin again with the first one, or after the snapshot.
     * `index` is the command's position in the log. It is the same at all servers, and may skip numbers.
     */
    readonly apply: (command: string, index?: number) => void;
    /**
     * The service must replace its state with this snapshot, which any server may have taken. `apply` continues with
     * the commands after it. This happens after a restart, and if the leader has discarded entries that this server
     * lacks.
     */
    readonly restore?: (state: string) => void;
  };
}

const adapter: Module<{
  provides: ReplicatedLog;
  uses: { log: ServiceLog<string, string> };
  state: { applied: number };
}> = {
  name: "the lab's Raft",
  source: "Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm",
  init: () => ({ applied: 0 }),
  upon: {
    request: {
      submit(_s, io, command) {
        assert(typeof command === "string", "submit(command) needs a string: encode the command with JSON.stringify");
        // No answer to a proposal is passed on, so all proposals can have the same id.
        io.log.propose(0, command);
      },
      snapshot(s, io, index, state) {
        assert(
          typeof state === "string",
          "snapshot(index, state) needs a string: encode the state with JSON.stringify",
        );
        assert(Number.isInteger(index) && index <= s.applied, "snapshot(index, state) needs an index that apply gave");
        io.log.saveSnapshot(index, 0, state, true);
      },
    },
    log: {
      ...logIgnored,
      leadership(_s, io, role, term) {
        if (role === "leader") io.up.elected(term);
      },
      committed(s, io, index, _term, command) {
        s.applied = index;
        if (command !== null) io.up.apply(command, index);
      },
      restored(s, io, index, _number, state) {
        s.applied = index;
        io.up.restore!(state);
      },
    },
  },
};

/**
 * A leader keeps all snapshots from the one that it is sending on, which would count against a hand-in's limit on the
 * disk. Here a snapshot is a single message, so a transfer loses nothing if it starts again with the newest one.
 */
const keepingOneSnapshot = ({ upon, ...server }: Raft<string, string>): Raft<string, string> => ({
  ...server,
  upon: {
    ...upon,
    request: {
      ...upon.request,
      saveSnapshot(s, io, ...chunk) {
        for (const follower of s.leading?.progress ?? [])
          if (follower?.phase === "snapshot") probe(follower, follower.matchIndex + 1);
        upon.request.saveSnapshot(s, io, ...chunk);
      },
    },
  },
});

/**
 * The lab's Raft, for a hand-in that needs a replicated log. It runs on all of `io.nodes`, so restrict it to the servers
 * with `among`. It has the extension for snapshots, and an election timeout of 150 to 300 ms.
 */
export const protocol: Bound<ReplicatedLog> = stack(adapter, {
  log: stack(keepingOneSnapshot(raft({ entriesKept: 0 })), {
    sessions: stack(bareSessions(), { links: network() }),
  }),
});
