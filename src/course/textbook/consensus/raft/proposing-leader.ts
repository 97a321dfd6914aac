import type { Module, Port, Spec } from "../../../../model/index.ts";
import type { CommittedCommands } from "./figure-2-types.ts";

/** A port without requests or indications. */
interface Nothing extends Port {
  readonly requests: Record<never, never>;
  readonly indications: Record<never, never>;
}

interface LeaderSpec extends Spec {
  provides: Nothing;
  uses: { log: CommittedCommands<string> };
  /** The number of commands that this server has yet to propose in its term. */
  state: { commands: number };
  timers: { propose: [] };
}

/**
 * Drives the log of figure 2 in an exhaustive search: each leader proposes a few commands, each at any time. By default
 * all commands are equal, because the term of an entry already identifies its leader. `commandOf` receives a number
 * that no other server uses.
 */
export const proposingLeader = (
  commands: number,
  commandOf: (number: number) => string = () => "x",
): Module<LeaderSpec> => ({
  name: "proposing leader",
  source: "Ongaro and Ousterhout 2014, section 5.3",
  init: () => ({ commands: 0 }),
  upon: {
    request: {},
    log: {
      elected(s, io) {
        s.commands = commands;
        if (commands > 0) io.timers.propose.set(0);
      },
      committed: () => undefined,
    },
    timer: {
      propose(s, io) {
        io.log.propose(commandOf((io.self + 1) * commands - --s.commands));
        if (s.commands > 0) io.timers.propose.set(0);
      },
    },
  },
});
