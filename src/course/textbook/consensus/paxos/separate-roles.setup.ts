/* Paxos with each role on a machine of its own, as the lessons show it: two proposers and three acceptors. */

import {
  among,
  type Channel,
  channel,
  erase,
  type Module,
  majorityOf,
  type NodeId,
  type Nothing,
  network,
  stack,
  typed,
} from "../../../../model/index.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import type { AnyScenario } from "../../../../tools/simulator/index.ts";
import type { Consensus } from "../consensus.ts";
import { consensusProperties } from "../properties.ts";
import { type Acceptor, acceptor, type FromAcceptor, type ToAcceptor } from "./acceptor.ts";
import type { Ballot, Vote } from "./ballot.ts";
import type { PaxosChanges } from "./known-bugs.ts";
import { type Learner, learner } from "./learner.ts";
import { everybodyLeads, type Proposer, proposer } from "./proposer.ts";

export const A = "proposer A";
export const B = "proposer B";
export const acceptorIds: readonly NodeId[] = [1, 2, 3];
export const acceptorNames: readonly string[] = acceptorIds.map((node) => `acceptor ${node}`);
export const majority: number = majorityOf(acceptorIds.length);

const idOfA = 0;
const idOfB = 4;

/** A has the odd ballots, and B the even ones. */
export const ownerOf = (ballot: Ballot): NodeId => (ballot % 2 === 1 ? idOfA : idOfB);

const proposerMachine: Module<{
  provides: Consensus<string>;
  uses: { proposer: Proposer<string>; learner: Learner<string> };
  state: Record<never, never>;
}> = {
  name: "proposer and learner",
  source: "Lamport 2001, Paxos Made Simple, 2.3",
  init: () => ({}),
  upon: {
    request: { propose: (_s, io, value) => io.proposer.propose(value) },
    proposer: {},
    learner: {
      learned(_s, io, chosen) {
        io.proposer.rest();
        io.up.decide(chosen);
      },
    },
  },
};

/** The views expect the acceptor under the same path as in a process with all roles. */
const acceptorMachine: Module<{ provides: Nothing; uses: { acceptor: Nothing }; state: Record<never, never> }> = {
  name: "acceptor's machine",
  source: "Lamport 2001, Paxos Made Simple, 2.2",
  init: () => ({}),
  upon: { request: {}, acceptor: {} },
};

type Votes = Channel<Vote<string>, never>;

const toOwnerOnly: Module<{ provides: Votes; uses: { links: Votes }; state: Record<never, never> }> = {
  name: "distinguished learner",
  source: "Lamport 2001, Paxos Made Simple, 2.3",
  init: () => ({}),
  upon: {
    request: { send: (_s, io, to, vote) => (to === ownerOf(vote.ballot) ? io.links.send(to, vote) : undefined) },
    links: { deliver: () => undefined },
  },
};

type ProposerModule = ReturnType<typeof proposer<string>>;

/** Each `propose` acts as the timeout, and the timer itself does nothing. */
const withoutTimer = (real: ProposerModule): ProposerModule => ({
  ...real,
  upon: {
    ...real.upon,
    request: {
      ...real.upon.request,
      propose(s, io, value) {
        real.upon.request.propose(s, io, value);
        real.upon.timer.retry(s, io);
        io.timers.retry.cancel();
      },
    },
    timer: { retry: () => undefined },
  },
});

const startingLate = (real: ProposerModule, lateMs: number): ProposerModule => ({
  ...real,
  upon: {
    ...real.upon,
    request: {
      ...real.upon.request,
      propose(s, io, value) {
        real.upon.request.propose(s, io, value);
        if (io.self === idOfB) io.timers.retry.set(lateMs);
      },
    },
  },
});

/** Unlike agreement, this is violated even if no learner finds out. */
const oneChosen = (): AnyProperty =>
  property<{ readonly voters: Map<Ballot, NodeId[]>; chosen: string | null }>({
    id: "OneChosen",
    kind: "safety",
    text: "At most one value is chosen.",
    init: () => ({ voters: new Map(), chosen: null }),
    inspect(s, look, report) {
      for (const node of acceptorIds) {
        const vote = look.record(node, "acceptor", "accepted") as Vote<string> | null | undefined;
        const voters = vote == null ? [] : (s.voters.get(vote.ballot) ?? []);
        if (vote == null || voters.includes(node)) continue;
        s.voters.set(vote.ballot, [...voters, node]);
        if (voters.length + 1 !== majority) continue;
        report.premise();
        s.chosen ??= vote.value;
        if (s.chosen !== vote.value) report.violated(`both ${s.chosen} and ${vote.value} are chosen`, look.event);
      }
    },
  });

interface Options {
  /** Whether both proposers learn of each vote. Default: only the owner of its ballot. */
  readonly notifiesAll?: boolean;
  /** Whether each `propose` starts a ballot, and no timer does. */
  readonly isManual?: boolean;
  /** The time from the proposal of B to its first ballot. */
  readonly lateMs?: number;
  readonly changes?: Partial<PaxosChanges>;
}

/** A scenario of Paxos on five processes: proposer A, the acceptors, and proposer B. */
export const withSeparateRoles = (base: AnyScenario, options: Options = {}): AnyScenario => ({
  ...base,
  model: { ...base.model, timing: "asynchronous" },
  setup: (_parameters, _model, bugs: Partial<PaxosChanges>) => {
    const ballotOf = (round: number, self: NodeId): Ballot => 2 * round - (self === idOfA ? 1 : 0);
    const rules = { ballotOf, climbs: () => true, ...options.changes, ...bugs };
    const ballots = channel<ToAcceptor<string>, FromAcceptor<string>>("paxos/ballots");
    const votes = channel<Vote<string>, never>("paxos/accepted");
    const real = proposer<string>({ rules });
    const timed = options.lateMs === undefined ? real : startingLate(real, options.lateMs);
    const proposing = stack(proposerMachine, {
      proposer: among(
        acceptorIds,
        stack(options.isManual ? withoutTimer(real) : timed, {
          acceptors: ballots.caller,
          leader: stack(everybodyLeads(), {}),
        }),
      ),
      learner: among(acceptorIds, stack(learner<string>(), { acceptors: votes.callee, learners: network() })),
    });
    const { acceptorMemory = (module) => module } = rules;
    const voting = typed(acceptorMemory(erase(acceptor<string>({ rules })))) as Acceptor<string>;
    const learners = options.notifiesAll ? votes.caller : stack(toOwnerOnly, { links: votes.caller });
    const accepting = stack(acceptorMachine, {
      acceptor: among([idOfA, idOfB], stack(voting, { proposers: ballots.callee, learners })),
    });
    return {
      processes: [
        { name: A, stack: proposing },
        ...acceptorNames.map((name) => ({ name, stack: accepting })),
        { name: B, stack: proposing },
      ],
      workload: () => [],
      properties: [...consensusProperties(), oneChosen()],
    };
  },
});
