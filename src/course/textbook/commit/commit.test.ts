import { describe, expect, it } from "vitest";
import {
  type Message,
  type NodeHost,
  type NodeId,
  NodeMachine,
  type Output,
  OutputGate,
  programOf,
  type TimerBox,
  type TraceEvent,
} from "../../../model/index.ts";
import { type AnyScenario, prepare, runOnce } from "../../../tools/simulator/index.ts";
import { totalOrderCommitScenario } from "./total-order-commit.scenario.ts";
import type { CommitFrame } from "./transaction.ts";
import { cooperativeTerminationScenario, twoPhaseCommitScenario } from "./two-phase-commit.scenario.ts";
import { twoPhaseParticipant } from "./two-phase-participant.ts";

/** Every message takes 10 ms: prepare requests leave at 5, votes are cast by 16 and would arrive at 26. */
const stopAtMs = 18;
const promptly = { delayMsMin: 10, delayMsMax: 10, syncMsMin: 1, syncMsMax: 1, noOneIn: 0, transactions: 2 };

const answersOf = (
  scenario: AnyScenario,
  parameters: { readonly [name: string]: unknown },
): { readonly answers: readonly TraceEvent[]; readonly broken: readonly string[] } => {
  const prepared = prepare(
    scenario,
    { ...promptly, ...parameters },
    { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  );
  const { trace, violations } = runOnce(prepared, { kind: "seed", seed: 1, edits: [] }, { trace: true });
  return {
    answers: (trace?.events ?? []).filter(({ kind, node }) => kind === "answer" && node !== 0),
    broken: violations.map(({ property }) => property),
  };
};

describe("the coordinator crashes after all participants have voted yes", () => {
  for (const [name, scenario] of [
    ["two-phase commit", twoPhaseCommitScenario],
    ["two-phase commit with cooperative termination", cooperativeTerminationScenario],
  ] as const) {
    it(`${name}: a coordinator crash after the votes blocks all participants, which violates only NBAC1`, () => {
      const parameters = { participants: 3, coordinatorStopsAtMs: stopAtMs, nonBlocking: true };
      const { answers, broken } = answersOf(scenario, parameters);
      expect(answers.map(({ node, name: answer, data }) => [node, answer, data])).toEqual([
        [1, "inDoubt", [1]],
        [2, "inDoubt", [1]],
        [3, "inDoubt", [1]],
      ]);
      expect(broken).toEqual(["NBAC1"]);
    });
  }

  it("with votes sent by total-order broadcast, every participant decides both transactions", () => {
    const { answers, broken } = answersOf(totalOrderCommitScenario, { participants: 3, clientStopsAtMs: stopAtMs });
    const decided = answers.filter(({ name }) => name === "decide");
    expect(decided.map(({ node, data }) => `${node}: ${(data as readonly unknown[])[0]}`).sort()).toEqual([
      "1: 1",
      "1: 2",
      "2: 1",
      "2: 2",
      "3: 1",
      "3: 2",
    ]);
    expect(broken).toEqual([]);
  });
});

/** A frame with its transaction, which is sent as the family key. */
type Frame = CommitFrame & { readonly transaction: number };

/** A single participant, with manual input and recorded output. */
class ManualParticipant {
  readonly machine: NodeMachine;
  readonly #out: Output[] = [];
  readonly #timers = new Map<string, TimerBox>();

  constructor(self: NodeId) {
    const gate = new OutputGate((output) => this.#out.push(output));
    const host: NodeHost = {
      write: (_frame, position) => gate.advance(position),
      arm: (box) => {
        this.#timers.set(box.name, box);
      },
      disarm: (box) => {
        this.#timers.delete(box.name);
      },
      wantSettled: () => undefined,
      clock: () => 0,
      random: () => 0,
      sign: (body) => ({ signer: self, body }),
      verify: () => true,
    };
    const participant = twoPhaseParticipant({ coordinator: 0, cooperative: true });
    this.machine = new NodeMachine(programOf(participant), host, {
      self,
      nodes: [0, 1, 2, 3],
      incarnation: 0,
      disk: new Map(),
      gate,
      freeze: true,
    });
    this.machine.boot();
  }

  /** Delivers a frame and returns the output. */
  receives(from: NodeId, { transaction, ...body }: Frame): readonly string[] {
    const message: Message = {
      kind: "message",
      from,
      to: this.machine.self,
      channel: 0,
      keys: [transaction],
      body,
      due: 0,
      order: 0,
      event: 0,
    };
    this.machine.deliver(message);
    return this.#takeOutput();
  }

  fires(timer: string): readonly string[] {
    const box = this.#timers.get(timer);
    if (box === undefined) throw new Error(`timer ${timer} is not set`);
    this.machine.fire(box);
    return this.#takeOutput();
  }

  votes(): readonly string[] {
    this.machine.request("vote", [1, "yes"]);
    return this.#takeOutput();
  }

  /** The frames sent after the last input. */
  sent: readonly { readonly to: NodeId; readonly frame: Frame }[] = [];

  #takeOutput(): readonly string[] {
    const out = this.#out.splice(0);
    this.sent = out.flatMap((output) =>
      output.kind === "message"
        ? [{ to: output.to, frame: { ...(output.body as CommitFrame), transaction: output.keys![0]! } }]
        : [],
    );
    return out.map((output) =>
      output.kind === "message"
        ? `${(output.body as CommitFrame).kind} to ${output.to}`
        : `${output.name} ${output.kind === "answer" ? String(output.args[1] ?? "") : ""}`.trim(),
    );
  }
}

const prepareFrame: Frame = { kind: "prepare", transaction: 1, participants: [1, 2, 3] };

/** Process 1 has voted yes, is in doubt, and has asked the coordinator without an answer. It asks process 2 next. */
const inDoubt = (): ManualParticipant => {
  const participant = new ManualParticipant(1);
  participant.votes();
  expect(participant.receives(0, prepareFrame)).toEqual(["vote to 0"]);
  expect(participant.fires("doubt")).toEqual(["inDoubt", "ask to 0"]);
  expect(participant.fires("doubt")).toEqual(["ask to 2"]);
  return participant;
};

const peers: readonly {
  readonly state: string;
  readonly reach: (peer: ManualParticipant) => void;
  readonly outcome: readonly string[];
}[] = [
  {
    state: "COMMIT",
    reach: (peer) => {
      peer.votes();
      peer.receives(0, prepareFrame);
      expect(peer.receives(0, { kind: "decide", transaction: 1, decision: "commit" })).toContain("decide commit");
    },
    outcome: ["decide commit"],
  },
  {
    state: "ABORT",
    reach: (peer) => {
      peer.votes();
      peer.receives(0, prepareFrame);
      expect(peer.receives(0, { kind: "decide", transaction: 1, decision: "abort" })).toContain("decide abort");
    },
    outcome: ["decide abort"],
  },
  { state: "INIT", reach: (peer) => expect(peer.votes()).toEqual([]), outcome: ["decide abort"] },
  {
    state: "READY",
    reach: (peer) => {
      peer.votes();
      expect(peer.receives(0, prepareFrame)).toEqual(["vote to 0"]);
    },
    outcome: ["ask to 3"],
  },
];

describe("a participant in doubt asks another", () => {
  for (const { state, reach, outcome } of peers) {
    it(`a participant in doubt that asks a peer in state ${state} reacts with: ${outcome.join()}`, () => {
      const peer = new ManualParticipant(2);
      reach(peer);
      peer.receives(1, { kind: "ask", transaction: 1 });
      const reply = peer.sent.find(({ to }) => to === 1)?.frame;
      expect(reply).toBeDefined();
      expect(inDoubt().receives(2, reply!)).toEqual(outcome);
    });
  }

  it("a participant that is asked for the outcome in state INIT aborts, and later votes no", () => {
    const peer = new ManualParticipant(2);
    peer.votes();
    expect(peer.receives(1, { kind: "ask", transaction: 1 })).toEqual(["gaveUp", "decide abort", "decide to 1"]);
    expect(peer.receives(0, prepareFrame)).toEqual(["vote to 0"]);
    expect(peer.sent[0]?.frame).toEqual({ kind: "vote", transaction: 1, vote: "no" });
  });
});
