import { expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../../../test/support/scale.ts";
import { hashPlain53, network, stack } from "../../../../model/index.ts";
import { type Raft, raft } from "../../../../service/consensus/raft/raft.ts";
import { prepare, runOnce } from "../../../../tools/simulator/index.ts";
import { sessionLink } from "../../../textbook/links/index.ts";
import { hurried, processesOf } from "./cluster.ts";
import { raftScenario } from "./register.ts";
import { registerOnLog } from "./register-on-log.ts";

type Server = Raft<string, readonly string[]>;

const refuses = new Proxy({}, { get: (_, name) => () => expect.unreachable(`it does ${String(name)}`) });

/** A server that runs `settled` whenever it claims to be idle, and fails if that has any effect. */
const checkingIdle = (commitPatienceMs: number | null, count: { idle: number }): Server => {
  const server: Server = raft<string, readonly string[]>({ ...hurried, commitPatienceMs });
  return {
    ...server,
    idle(s, io) {
      const isIdle = server.idle!(s, io);
      if (!isIdle) return false;
      count.idle++;
      const before = hashPlain53(s);
      const silent = { ...io, early: (send: () => void) => send() };
      for (const way of ["sessions", "timers", "up", "whenDurable"]) Object.assign(silent, { [way]: refuses });
      server.settled!(s, silent as typeof io);
      if (hashPlain53(s) !== before) expect.unreachable("it changes its state");
      return true;
    },
  };
};

it.each([0, 5, null])(
  "if a Raft server reports that it is idle, its `settled` handler has nothing to do (commitPatienceMs: %s)",
  (news) => {
    const prepared = prepare(raftScenario);
    const count = { idle: 0 };
    const one = stack(registerOnLog({}), {
      log: stack(checkingIdle(news, count), {
        sessions: stack(sessionLink({ resendMs: 40, attemptsMax: 3 }), { fairLoss: network("raft") }),
      }),
      peers: network("register"),
    });
    const setup = { ...prepared.setup, processes: processesOf(3, one) };
    for (const seed of fixedAndFreshSeeds(3)) {
      const { violations } = runOnce({ ...prepared, setup }, { kind: "seed", seed, edits: [] }, { cover: "outside" });
      expect(violations).toEqual([]);
    }
    expect(count.idle).toBeGreaterThan(200);
  },
);
