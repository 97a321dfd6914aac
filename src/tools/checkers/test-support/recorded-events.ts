import { seededRandom } from "./random-histories.ts";

type Draw = (bound: number) => number;

/** One line of a recorded history. */
export interface EventLine {
  readonly process: number;
  readonly type: "invoke" | "ok" | "info";
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  /** In nanoseconds. */
  readonly time: number;
}

/** A reference implementation of a model, independent of the specification under test. */
export interface SimulatedObject {
  readonly model: string;
  readonly initial: unknown;
  readonly functions: readonly string[];
  argument(draw: Draw, f: string, serial: number): unknown;
  /** Executes an operation, and returns the next state and the result. */
  run(state: never, f: string, argument: never, process: number): readonly [state: unknown, result: unknown];
  /** Corrupts a result. Returns it unchanged if the function's result is not checked. */
  corrupt(result: unknown, draw: Draw, f: string): unknown;
}

const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** One reference implementation per single-object model. */
export const simulatedObjects: readonly SimulatedObject[] = [
  {
    model: "register",
    initial: null,
    functions: ["read", "write"],
    argument: (draw, f) => (f === "write" ? draw(3) : null),
    run: (state: unknown, f, argument: unknown) => (f === "read" ? [state, state] : [argument, argument]),
    corrupt: (result, _draw, f) => (f === "read" ? 5 : result),
  },
  {
    model: "cas-register",
    initial: null,
    functions: ["read", "write", "cas"],
    argument: (draw, f) => (f === "read" ? null : f === "write" ? draw(3) : [draw(3), draw(3)]),
    run: (state: unknown, f, argument: unknown) => {
      if (f === "read") return [state, state];
      if (f === "write") return [argument, argument];
      const [expected, value] = argument as readonly number[];
      return state === expected ? [value, true] : [state, false];
    },
    corrupt: (result, _draw, f) => (f === "cas" ? result !== true : f === "read" ? 5 : result),
  },
  {
    model: "set",
    initial: [],
    functions: ["add", "remove", "read"],
    argument: (draw, f) => (f === "read" ? null : draw(4)),
    run: (state: readonly number[], f, argument: number) => {
      if (f === "read") return [state, state];
      const rest = state.filter((one) => one !== argument);
      return [f === "add" ? [...rest, argument] : rest, argument];
    },
    corrupt: (result) => (Array.isArray(result) ? (result.length === 0 ? [9] : result.slice(1)) : result),
  },
  {
    model: "queue",
    initial: [],
    functions: ["enqueue", "dequeue"],
    argument: (_draw, f, serial) => (f === "enqueue" ? serial : null),
    run: (state: readonly number[], f, argument: number) =>
      f === "enqueue" ? [[...state, argument], argument] : [state.slice(1), state[0] ?? null],
    corrupt: (result, draw) => (result === null ? draw(5) : null),
  },
  {
    model: "lock",
    initial: null,
    functions: ["acquire", "release"],
    argument: () => null,
    run: (holder: number | null, f, _argument, process) => {
      if (f === "acquire") return holder === null ? [process, true] : [holder, false];
      return holder === process ? [null, true] : [holder, false];
    },
    corrupt: (result) => result !== true,
  },
  {
    model: "counter",
    initial: 0,
    functions: ["add", "read"],
    argument: (draw, f) => (f === "add" ? 1 + draw(3) : null),
    run: (state: number, f, argument: number) => (f === "add" ? [state + argument, null] : [state, state]),
    corrupt: (result) => (result === null ? null : (result as number) + 1),
  },
  {
    model: "bank",
    initial: { a: 10, b: 10 },
    functions: ["transfer", "read"],
    argument: (draw, f) => (f === "read" ? null : { from: "a", to: "b", amount: 1 + draw(4) }),
    run: (state: { a: number; b: number }, f, argument: { amount: number }) =>
      f === "read" ? [state, state] : [{ a: state.a - argument.amount, b: state.b + argument.amount }, argument],
    corrupt: (result) => (isEqual(Object.keys(result as object), ["a", "b"]) ? { a: 10, b: 11 } : result),
  },
  {
    model: "unique-ids",
    initial: 0,
    functions: ["generate"],
    argument: () => null,
    run: (state: number) => [state + 1, state + 1],
    corrupt: (result) => Math.max(1, (result as number) - 1),
  },
];

interface Call {
  readonly f: string;
  readonly key: string;
  readonly argument: unknown;
  result?: { readonly value: unknown };
}

const keys = ["a", "b", "c"];
const processes = 3;
const steps = 60;

/**
 * Generates the events of clients that use several objects of one kind. Every operation takes effect between its
 * invocation and its response. Some operations end as `info`, and about half of the histories contain one wrong result.
 */
export const recordedEvents = (object: SimulatedObject, seed: number): readonly EventLine[] => {
  const draw = seededRandom(seed + 1);
  const states = new Map<string, unknown>(keys.map((key) => [key, object.initial]));
  const calls = new Map<number, Call>();
  const lines: EventLine[] = [];
  let wrongAt = draw(2) === 0 ? draw(steps) : steps;
  for (let step = 0; step < steps; step++) {
    const process = draw(processes);
    const call = calls.get(process);
    const line = (type: EventLine["type"], f: string, key: string, value: unknown): number =>
      lines.push({ process, type, f, key, value, time: 1_000 * (step + 1) });
    if (call === undefined) {
      const f = object.functions[draw(object.functions.length)]!;
      const key = keys[draw(keys.length)]!;
      const argument = object.argument(draw, f, step);
      calls.set(process, { f, key, argument });
      line("invoke", f, key, argument);
    } else if (call.result === undefined) {
      const run = object.run as unknown as (
        state: unknown,
        f: string,
        argument: unknown,
        process: number,
      ) => readonly unknown[];
      const [state, value] = run(states.get(call.key), call.f, call.argument, process);
      states.set(call.key, state);
      call.result = { value };
    } else {
      const { f, key, result } = call;
      calls.delete(process);
      const isIndeterminate = draw(12) === 0;
      const corrupt = step < wrongAt || isIndeterminate ? result.value : object.corrupt(result.value, draw, f);
      // If this result could not be corrupted, try again at the next completion.
      if (!isEqual(corrupt, result.value)) wrongAt = steps;
      line(isIndeterminate ? "info" : "ok", f, key, isIndeterminate ? null : corrupt);
    }
  }
  return lines;
};
