import type { HostState } from "../../../service/replication/apply/host-options.ts";
import type { Entry } from "../../../service/replication/entry.ts";
import type { ReplicaState } from "../../../service/replication/replica/replica-state.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

const path = "replica.machine";

/**
 * The service time is exactly the time in the log. The properties of leases miss a small error, because each election
 * and each step of the counted time give a lease some slack.
 *
 * Its state has the service time after each index that any replica has begun to apply.
 */
export const timeIsFromLog = (id: string): AnyProperty =>
  property<Map<number, number>>({
    id,
    name: "Logged time",
    kind: "safety",
    port: path,
    auxiliary: true,
    text: "A replica's service time, from which it counts on as the leader, is that of the entries it has committed.",
    init: () => new Map(),
    on(times, { kind, name, args }) {
      if (kind !== "request" || name !== "apply") return;
      const [index, { timeMs }] = args as [number, Entry];
      if (!times.has(index)) times.set(index, Math.max(timeMs, timeAt(times, index)));
    },
    inspect(times, look, report) {
      const { node } = look;
      const replica =
        node === undefined ? undefined : (look.state(node, "replica") as ReplicaState<unknown> | undefined);
      if (replica === undefined) return;
      const host = look.state(node!, path) as HostState<unknown, unknown, unknown>;
      const compare = (what: string, timeMs: number, index: number): void => {
        const loggedMs = timeAt(times, index);
        if (timeMs !== loggedMs)
          report.violated(
            `${what} process ${node} has the time ${timeMs} ms at index ${index}, but the log has ${loggedMs} ms there`,
            look.event,
          );
      };
      report.premise();
      compare("the replica of", replica.committedMs, replica.applied);
      if (host.applying === undefined) compare("the state machine of", host.timeMs, host.index);
    },
  });

/** Raft's own entries are not applied, and carry no time. */
const timeAt = (times: ReadonlyMap<number, number>, index: number): number => {
  for (let at = index; at > 0; at--) if (times.has(at)) return times.get(at)!;
  return 0;
};
