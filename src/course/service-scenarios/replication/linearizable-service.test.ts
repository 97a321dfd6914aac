import { describe, expect, it } from "vitest";
import { encodeCompact } from "../../../model/index.ts";
import type { AccessControl } from "../../../service/replication/access-control.ts";
import type { End, Entry, StateMachine } from "../../../service/replication/index.ts";
import { type PropertyEvent, silentReport } from "../../../tools/checkers/properties/property.ts";
import { linearizableService } from "./linearizable-service.ts";
import { weakest } from "./replicate.ts";

type State = { count: number; readonly ids: number[] };
type Machine = StateMachine<State, number, unknown, null, unknown>;

const counter: Machine = {
  name: "counter",
  version: 1,
  init: () => ({ count: 0, ids: [] }),
  apply: (state, by) => (state.count += by),
  query: ({ count }) => count,
};

/** A run that a test writes down: the entries of its log, and the calls of its clients. */
class WrittenRun {
  readonly #events: Pick<PropertyEvent, "kind" | "path" | "node" | "name" | "args">[] = [];

  #log(entry: Entry, end: End<unknown> = { kind: "done" }): this {
    const args = [this.#events.length + 1, entry, end];
    this.#events.push({ kind: "indication", path: "replica.machine", node: 0, name: "applied", args });
    return this;
  }

  epoch(idOffset: number, policy?: unknown): this {
    return this.#log({ kind: "epoch", timeMs: 0, idOffset, restore: null, policy });
  }

  pass(timeMs: number): this {
    return this.#log({ kind: "pass", timeMs });
  }

  applied(command: number, principal = "ann"): this {
    const run = { session: 1, doneBelow: 0, first: 0, count: 1, commands: encodeCompact([command]), principal };
    const end = { ends: [{ kind: "answer", answer: null }], again: [] } as const;
    return this.#log({ kind: "execute", timeMs: 0, runs: [run] }, { kind: "executed", runs: [end] });
  }

  called(command: number, node = 1): this {
    this.#events.push({ kind: "request", path: "", node, name: "execute", args: [0, command] });
    return this;
  }

  answered(answer: unknown, node = 1): this {
    this.#events.push({ kind: "indication", path: "", node, name: "outcome", args: [0, { kind: "answer", answer }] });
    return this;
  }

  executed(command: number, answer: unknown, principal?: string): this {
    return this.called(command).applied(command, principal).answered(answer);
  }

  read(result: unknown): this {
    this.#events.push(
      { kind: "request", path: "", node: 1, name: "query", args: [0, null, "linearizable"] },
      { kind: "indication", path: "", node: 1, name: "result", args: [0, { kind: "answer", result }] },
    );
    return this;
  }

  /** The description of the violation, or "holds". */
  verdict(machine: Machine): string {
    const clauses: string[] = [];
    const report = { ...silentReport, violated: (clause: string) => void clauses.push(clause) };
    const lin = linearizableService(machine);
    const state = lin.init({ nodes: [0, 1, 2], model: weakest, parameters: {} });
    for (const [event, fields] of this.#events.entries())
      lin.on!(state, { ...fields, event, incarnation: 0, at: 0, monotonic: 0, wall: 0 }, report);
    lin.end!(state, { correct: [], at: 0, healed: true }, report);
    return clauses[0] ?? "holds";
  }
}

const run = (policy?: unknown): WrittenRun => new WrittenRun().epoch(100, policy);

describe("the calls of a correct service are linearizable", () => {
  it("if access control answers some of them, depending on their sender", () => {
    const access: AccessControl<State, number, unknown, null, unknown> = {
      command: (_state, _command, principal) => (principal === "ann" ? null : "denied"),
      query: ({ count }) => (count > 1 ? "hidden" : null),
      backupRefusal: () => null,
      ownerOf: () => "",
      isEnabled: () => false,
      version: () => 0,
    };
    const calls = run().executed(1, 1).executed(1, "denied", "bob").read(1).executed(1, 2).read("hidden");
    expect(calls.verdict({ ...counter, access })).toBe("holds");
  });

  it("if each epoch brings the policy that its leader has proposed", () => {
    const adopt = (state: State, count: unknown): void => void Object.assign(state, { count });
    const calls = run(10).read(10).executed(1, 11).epoch(200, 20).read(20).executed(1, 21).epoch(300, 20).read(20);
    expect(calls.verdict({ ...counter, policy: { propose: () => 0, adopt } })).toBe("holds");
  });

  it("if a deadline passes between them", () => {
    const passTime = (state: State, timeMs: number): void => {
      state.count = Math.max(state.count, timeMs);
    };
    const calls = run().executed(1, 1).read(1).pass(50).read(50).pass(70).executed(1, 71);
    expect(calls.verdict({ ...counter, passTime })).toBe("holds");
  });

  it("if only a late query shows the ids and the order of concurrent commands in many epochs", () => {
    const orders: Machine = {
      ...counter,
      apply: ({ ids }, command, turn) => Math.sign(ids.push(turn.idOffset! + command)),
      query: ({ ids }) => ids,
    };
    const calls = run();
    const ids: number[] = [];
    for (let round = 1; round <= 40; round++) {
      const [first, second] = round % 3 === 0 ? [1, 2] : [2, 1];
      calls
        .epoch(100 * round)
        .called(1, 1)
        .called(2, 2);
      calls.applied(first).applied(second).answered(1, 1).answered(1, 2);
      ids.push(100 * round + first, 100 * round + second);
    }
    expect(calls.read(ids).verdict(orders)).toBe("holds");
  });

  it("even if the log has them in an order that their clients can't have seen", () => {
    const calls = run().applied(2).applied(1).called(1).answered(1).called(2).answered(3);
    expect(calls.verdict(counter)).toBe("holds");
  });
});

it.each([
  ["a stale read", run().executed(2, 2).read(0), "query(null) → 0", 2],
  ["a lost command", run().called(2).answered(2).executed(1, 1), "execute(1) → 1", 2],
  ["a doubled command", run().executed(2, 2).applied(2).read(4), "query(null) → 4", 0],
])("%s is a violation, and its description shows the state machine's own state", (_what, calls, misfit, count) => {
  expect(calls.verdict(counter)).toContain(misfit);
  expect(calls.verdict(counter)).toContain(`the counter holds {count: ${count}, ids: []}`);
});

it.each([
  [[100, 101, 52], true],
  [[100, 51, 52], false],
  [[100, 101, 102], false],
])("each id must have the offset of its command's epoch: %j", ([first, second, third], holds) => {
  const tickets: Machine = { ...counter, apply: (state, _by, turn) => turn.idOffset! + state.count++ };
  const calls = run().executed(1, first).executed(1, second).epoch(50).executed(1, third);
  expect(calls.verdict(tickets) === "holds").toBe(holds);
});
