import { expect, it } from "vitest";
import { executedByAll } from "../../../../test/support/executed.ts";
import { assertHolds } from "../../../entries/testing.ts";
import { withFiles } from "../../../service/replication/files/with-files.ts";
import type { Slicing, StateMachine } from "../../../service/replication/index.ts";
import { replicate } from "./replicate.ts";

/** `users` is never set. */
type State = { holds: Map<number, number>; expired: number; users?: Map<number, string> };
type Machine = StateMachine<State, number, unknown, never, number>;

/** A hold expires after `holdMs`, by default long after the end of a run. */
const holds = (holdMs = 600_000): Machine => ({
  name: "holds",
  version: 1,
  init: () => ({ holds: new Map(), expired: 0 }),
  apply({ holds }, seat, { timeMs }) {
    if (holds.has(seat)) return "taken";
    holds.set(seat, timeMs + holdMs);
    return "held";
  },
  query: ({ holds }) => holds.size,
  passTime(state, timeMs) {
    for (const [seat, untilMs] of state.holds) if (untilMs <= timeMs && state.holds.delete(seat)) state.expired++;
  },
  dueMs: ({ holds }) => Math.min(...holds.values()),
});

const check = async (machine: Machine) => {
  const calls = () => ({ kind: "execute", command: 1 }) as const;
  await assertHolds(replicate(machine).scenario({ id: "test/holds", title: "Holds", calls, callsEach: 6 }), {
    runs: 3,
  });
};

const onExpiry = (change: (state: State) => void): Machine => ({
  ...holds(),
  passTime(state, timeMs) {
    if (timeMs >= holds().dueMs!(state)) change(state);
  },
});
const slicing: Slicing<State> = {
  view: (state) => state,
  slice: () => ({ chunk: [Number.NaN], next: null }),
  restore: (state) => state,
};

it("a correct state machine with deadlines passes", () => check(holds()));

it("dueMs may return nothing while nothing is due", () =>
  check({ ...holds(), dueMs: ({ holds }) => [...holds.values()][0]! }));

it.for<[Machine, string]>([
  [
    onExpiry((state) => state.users!.get(1)),
    'without further commands, the timers of the machine "holds" fail at service time 600',
  ],
  [onExpiry((state) => Object.assign(state, { expired: Number.NaN })), "state.expired: NaN"],
  [{ ...holds(), dueMs: () => Number.NaN }, "dueMs must return a service time"],
  [{ ...holds(), dueMs: () => Math.min(), passTime: (state) => state.users!.get(1) }, "reading 'get'"],
  [{ ...holds(), apply: (state) => void Object.assign(state, { expired: new Date(0) }) }, "an instance of Date"],
  [{ ...holds(), slicing }, "NaN is not plain data"],
  [{ ...holds(), slicing: { ...slicing, slice: () => JSON.parse("{") } }, "JSON"],
  [{ ...holds(), passTime: () => Promise.reject(new Error("late")) }, "passTime makes a promise"],
  [executedByAll({ ...holds(), passTime: () => Promise.reject(new Error("late")) }), "must not be async"],
  [executedByAll({ ...holds(), hash: () => JSON.parse("{") }), "cannot hash its state"],
  [executedByAll({ ...holds(), hash: () => Number.NaN }), "hash: NaN"],
  [{ ...onExpiry((state) => state.users!.get(1)), dueMs: () => Math.min() }, "reading 'get'"],
  [{ ...onExpiry((state) => state.users!.get(1)), dueMs: (state) => holds().dueMs!(state) - 1 }, "reading 'get'"],
])("a fault that raises the alarm on a real replica is a violation (%#)", async ([machine, cause]) => {
  await expect(check(machine)).rejects.toThrow(new RegExp(`violate[\\s\\S]*${cause.replaceAll(" ", "\\s+")}`));
});

it("a view that a later command changes is a violation, and a copy is none", async () => {
  const viewing = (view: (state: State) => State): Machine => ({
    ...holds(),
    slicing: { view, slice: (chunk) => ({ chunk, next: null }), restore: (_state, chunk) => chunk as State },
  });
  await expect(check(viewing((state) => ({ ...state })))).rejects.toThrow(/changes\s+a\s+view/);
  await check(viewing(structuredClone));
});

it.for(["slicing", "checkpointing"] as const)(
  "so is such a view of %s in a state machine with files",
  async (member) => {
    const whole: Slicing<State> = {
      view: (state) => structuredClone(state),
      slice: (chunk) => ({ chunk, next: null }),
      restore: (_state, chunk) => chunk as State,
    };
    const onFiles = (view: (state: State) => State): Machine =>
      withFiles(() => ({
        ...holds(),
        hash: () => 0,
        slicing: whole,
        checkpointing: whole,
        [member]: { ...whole, view },
      }));
    await expect(check(onFiles((state) => ({ ...state })))).rejects.toThrow(new RegExp(`Let\\s+${member}.view`));
    await check(onFiles(whole.view));
  },
);

it("an apply that throws after a change violates termination, and not linearizability", async () => {
  const { passTime: _passTime, ...timeless } = holds();
  const apply = (state: State) => (state.expired++ === 1 ? JSON.parse("{") : state.expired);
  await expect(check({ ...timeless, apply })).rejects.toThrow(/violates: OUT2\n[\s\S]*failed\s+on\s+execute\(1\)/);
});

it("a state machine whose deadlines pass within a run is linearizable", () => check(holds(20)));
