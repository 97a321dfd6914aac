// Random timeouts let a run decide even if a proposer breaks these rules, so no scenario shows that.
import { expect, it } from "vitest";
import { type ManualHost, manualHost } from "../../../../../test/support/manual-host.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../../test/support/scale.ts";
import {
  type Bound,
  type Channel,
  type Links,
  type Module,
  type NodeId,
  network,
  stack,
} from "../../../../model/index.ts";
import { Dice } from "../../../../tools/simulator/faults/traitors/dice.ts";
import type { EventualLeaderDetector } from "../../election/leader.ts";
import type { FromAcceptor, ToAcceptor } from "./acceptor.ts";
import { proposer } from "./proposer.ts";

const attemptsMax = 6;

const oracle: Module<{
  provides: EventualLeaderDetector;
  uses: { links: Links<NodeId> };
  state: Record<never, never>;
}> = {
  name: "a leader detector that the test controls",
  source: "this test",
  init: () => ({}),
  upon: { request: {}, links: { deliver: (_s, io, _from, leader) => io.up.trust(leader) } },
};

/** What the test has told the proposer, and what that has sent. */
interface Told {
  value: string | null;
  isLeader: boolean;
  isDone: boolean;
  attempts: number;
  ballot: number;
  refusedFor: number;
}

const takeSent = (host: ManualHost): readonly ToAcceptor<string>[] => {
  host.gate.advance(host.frames.at(-1)?.position ?? 0);
  return host.messages.splice(0).map(({ body }) => body as ToAcceptor<string>);
};

const retry = (host: ManualHost, told: Told): void => {
  const isActive = told.value !== null && told.isLeader && !told.isDone && told.attempts < attemptsMax;
  const timer = host.armed.find(({ armed }) => armed);
  if (timer !== undefined) {
    timer.armed = false;
    host.machine.fire(timer);
  }
  const sent = takeSent(host);
  expect(sent).toHaveLength(isActive ? 3 : 0);
  if (sent[0] === undefined) return;
  const { ballot } = sent[0].kind === "prepare" ? sent[0] : sent[0].vote;
  if (told.attempts++ > 0 && told.refusedFor < told.ballot) expect(ballot).toBe(told.ballot);
  expect(ballot).toBeGreaterThan(told.refusedFor);
  told.ballot = ballot;
};

const step = (host: ManualHost, told: Told, dice: Dice): void => {
  const move = dice.pick(["propose", "trust", "trust", "refuse", "promise", "promise", "retry", "retry"]);
  const { ballot } = told;
  if (move === "retry") return retry(host, told);
  if (move === "propose") {
    const value = dice.pick(["a", "b"]);
    told.value ??= value;
    host.machine.request("propose", [value]);
  } else if (move === "trust") {
    told.isLeader = dice.chance(0.7);
    host.deliver("oracle", 1, told.isLeader ? 0 : 1);
  } else if (told.attempts > 0 && move === "refuse") {
    const promised = ballot + dice.pick([1, 2, 7]);
    told.refusedFor = Math.max(told.refusedFor, promised);
    host.deliver("acceptors", 1, { kind: "refuse", ballot, promised });
  } else if (told.attempts > 0) host.deliver("acceptors", dice.below(3), { kind: "promise", ballot, accepted: null });
  for (const m of takeSent(host)) expect(m).toEqual({ kind: "accept", vote: { ballot, value: told.value } });
};

it("a proposer tries its first value while it leads, until it is stopped or out of attempts", () => {
  const module = stack(proposer<string>({ attemptsMax }), {
    acceptors: network<unknown>("acceptors") as Bound<Channel<ToAcceptor<string>, FromAcceptor<string>>>,
    leader: stack(oracle, { links: network("oracle") }),
  });
  let exercised = 0;
  for (const seed of fixedAndFreshSeeds(runsOf(40, 1_000))) {
    const [dice, host] = [new Dice(seed), manualHost(module)];
    const told: Told = { value: null, isLeader: false, isDone: false, attempts: 0, ballot: -1, refusedFor: -1 };
    host.machine.boot();
    for (let count = 0; count < 80; count++) {
      step(host, told, dice);
      if (!dice.chance(0.02)) continue;
      told.isDone = true;
      host.machine.request("rest", []);
    }
    if (told.attempts === attemptsMax) exercised++;
  }
  expect(exercised, "runs that used up the attempts").toBeGreaterThan(0);
});
