import type { NodeId } from "../../../../model/index.ts";
import type { RaftMessage } from "../../../../service/consensus/raft/messages.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import { type AnyProperty, property, type RunSite } from "../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../../textbook/consensus/invariants/stepped.setup.ts";

interface Heard {
  readonly nodes: readonly NodeId[];
  /** For each follower and term, the latest round of heartbeats that has reached the follower. */
  readonly rounds: Map<number, number>[];
  /** By leader: the last term in which it told a successor to start an election. */
  readonly handedOver: number[];
}

/**
 * A leader answers reads only on the basis of confirmations and leases that its followers really gave. Checking this
 * finds a bug much sooner than waiting for a stale read, which occurs only if a false confirmation, a new leader and a
 * commit coincide. Ongaro 2014, 6.4. The property watches the port of Raft's sessions.
 */
export const confirmationsAreTrue = (path: string): AnyProperty =>
  property<Heard>({
    id: "ConfirmationsAreTrue",
    kind: "safety",
    auxiliary: true,
    port: `${path}.sessions`,
    text: "A leader counts a follower only for heartbeat rounds that reached it, and has no lease after a leadership transfer.",
    init: ({ nodes }: RunSite) => ({ nodes, rounds: nodes.map(() => new Map()), handedOver: nodes.map(() => -1) }),
    on(s, { name, node, args }) {
      if (name !== "send" && name !== "deliver") return;
      const message = args[1] as RaftMessage<unknown, unknown> | null;
      // Outside Raft's model, a traitor may send anything.
      if (message === null) return;
      if (name === "send" && message.kind === "TimeoutNow") s.handedOver[node] = message.term;
      if (name !== "deliver" || message.kind !== "AppendEntries") return;
      const rounds = s.rounds[node]!;
      if (message.round > (rounds.get(message.term) ?? 0)) rounds.set(message.term, message.round);
    },
    inspect(s, look, report) {
      for (const leader of steppedOf(look, s.nodes)) {
        const { leading, currentTerm = 0 } = (look.state(leader, path) ?? {}) as Partial<RaftState>;
        if (leading == null) continue;
        if (leading.round > 0) report.premise();
        const who = `the leader of term ${currentTerm}`;
        if (s.handedOver[leader] === currentTerm && leading.leaseUntil > 0 && !leading.leaseForfeited)
          report.violated(`${who} may use its lease, although it told a successor to start an election`, look.event);
        for (const progress of leading.progress) {
          if (progress === null || progress.roundAcknowledged === 0) continue;
          const { node, roundAcknowledged } = progress;
          if (roundAcknowledged > (s.rounds[node]!.get(currentTerm) ?? 0))
            report.violated(
              `${who} counts round ${roundAcknowledged} for process ${node}, which never got it`,
              look.event,
            );
        }
      }
    },
  });
