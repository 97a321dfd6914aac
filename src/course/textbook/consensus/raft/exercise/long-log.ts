// With a few requests, one message holds all entries that a follower lacks. A Raft that sends them in batches has further
// cases: a batch may end before the first conflict, or before the leader's commit index.
//
// 1. A leader commits a burst of commands, more than a usual batch.
// 2. One server is cut off, and gets a few more. If it leads, they stay uncommitted, while the others commit their own.
// 3. All servers are alone, and then the others elect a leader anew. So that leader knows nothing of the first server,
//    and has to search for the end of the common entries.
import type { Draw } from "../../../../../tools/simulator/index.ts";
import type { Variant } from "../../../exercise.setup.ts";
import { inPhases, requestsAt } from "./phases.ts";

const burstAtMs = 600;
const cutAtMs = 1_200;

const oneEachMs = (fromMs: number, length: number): readonly number[] => Array.from({ length }, (_, at) => fromMs + at);

/** For three servers. */
export const longLog = (draw: Draw): Variant => {
  const servers = [0, 1, 2];
  const alone = draw.pick("server", servers);
  const others = servers.filter((server) => server !== alone);
  const burst = oneEachMs(burstAtMs, draw.pick("burst", [40, 70, 110]));
  const phases = inPhases(
    [
      [cutAtMs, [servers.join("")]],
      [2_200, [others.join("")]],
      [2_700, []],
      [3_200, [others.join("")]],
    ],
    servers.length,
    0,
  );
  return {
    ...phases,
    dials: { gstMs: 0, loss: 0, duplication: 0 },
    workload: (own) => [
      requestsAt(own, alone, [...burst, ...oneEachMs(cutAtMs + 10, 4)]),
      requestsAt(own, others[0]!, [1_900]),
    ],
  };
};
