import type { Links, Module } from "../../../model/index.ts";
import { perNode } from "../../../model/index.ts";
import type { Heartbeat, PerfectFailureDetector } from "./failure-detector.ts";

/** The detector's rule, which a known bug can change. */
export interface ExcludeOnTimeoutRules {
  /** Whether to report a process as crashed, given whether it replied since the previous timeout. */
  readonly accuses: (heardOf: boolean) => boolean;
}

/** The textbook rule. */
const excludeOnTimeoutRules: ExcludeOnTimeoutRules = { accuses: (heardOf) => !heardOf };

/** Options of a detector with a fixed timeout. */
export interface ExcludeOnTimeoutOptions {
  /** Milliseconds between two rounds. Must exceed the longest round trip. */
  readonly timeoutMs?: number;
  readonly rules?: Partial<ExcludeOnTimeoutRules>;
}

/**
 * A perfect failure detector for synchronous systems: a process that doesn't reply within a round trip has crashed.
 * Accusations are final, so a single slow message makes the detector wrong forever. Outside synchronous systems it is
 * only complete: a process that was stalled accuses all others when it resumes.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 2.5, "Exclude on Timeout".
 */
export const excludeOnTimeout = ({
  timeoutMs = 25,
  rules,
}: ExcludeOnTimeoutOptions = {}): Module<{
  provides: PerfectFailureDetector;
  uses: { links: Links<Heartbeat> };
  state: { alive: boolean[]; detected: boolean[] };
  timers: { timeout: [] };
}> => {
  const { accuses } = { ...excludeOnTimeoutRules, ...rules };
  return {
    name: "perfect failure detector",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 2.5",
    init: ({ nodes }) => ({ alive: perNode(nodes, () => true), detected: perNode(nodes, () => false) }),
    start(_s, io) {
      io.timers.timeout.set(timeoutMs);
    },
    joined(s, io) {
      for (const node of io.nodes) if (s.detected[node]) io.up.crash(node);
    },
    upon: {
      request: {},
      links: {
        deliver(s, io, from, heartbeat) {
          if (heartbeat === "request") io.links.send(from, "reply");
          else s.alive[from] = true;
        },
      },
      timer: {
        timeout(s, io) {
          for (const node of io.nodes) {
            if (!s.detected[node] && accuses(s.alive[node]!)) {
              s.detected[node] = true;
              io.up.crash(node);
            }
            s.alive[node] = false;
            io.links.send(node, "request");
          }
          io.timers.timeout.set(timeoutMs);
        },
      },
    },
  };
};
