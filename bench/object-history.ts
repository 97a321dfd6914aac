import type { History } from "quorate/check";

export type ObjectName = "set" | "queue" | "counter";

interface Call {
  readonly process: number;
  readonly effectAt: number;
  readonly invokedAt: number;
  readonly returnedAt: number;
  readonly isLost: boolean;
}

interface Done {
  readonly input: unknown;
  readonly output?: unknown;
}

/** Returns a seeded generator of integers below a bound. */
export const createRandom = (seed: number): ((bound: number) => number) => {
  let state = seed;
  return (bound) => {
    state = (state + 0x9e3779b9) | 0;
    let word = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    word = Math.imul(word ^ (word >>> 15), 0x735a2d97);
    return ((word ^ (word >>> 15)) >>> 0) % bound;
  };
};

/** Schedules the calls of ten clients, sorted by time of effect. 0.5 % get no response and may take effect late. */
export const callsOf = (operations: number, draw: (bound: number) => number): Call[] => {
  const clients = 10;
  const free = Array.from({ length: clients }, () => 0);
  const calls: Call[] = [];
  for (let time = 0; calls.length < operations; time += 2) {
    const process = draw(clients);
    if (free[process]! >= time) continue;
    const invokedAt = Math.max(free[process]! + 1, time - draw(2 * clients));
    const returnedAt = time + 1 + draw(2 * clients);
    const isLost = draw(1_000) < 5;
    free[process] = returnedAt;
    calls.push({ process, effectAt: time + (isLost ? draw(200) : 0), invokedAt, returnedAt, isLost });
  }
  return calls.sort((a, b) => a.effectAt - b.effectAt);
};

/** Generates the next operation. It changes the object only if `takesEffect` is true. */
type Step = (takesEffect: boolean, at: number) => Done;

const objects: { readonly [Name in ObjectName]: (draw: (bound: number) => number, operations: number) => Step } = {
  set: (_draw, operations) => {
    const members: number[] = [];
    return (takesEffect, at) => {
      if (at % Math.ceil(operations / 20) === 7) return { input: { kind: "read" }, output: members.slice() };
      if (takesEffect) members.push(at);
      return { input: { kind: "add", value: at } };
    };
  },
  queue: (draw) => {
    const values: number[] = [];
    let head = 0;
    return (takesEffect, at) => {
      if (draw(2) === 0) {
        if (takesEffect) values.push(at);
        return { input: { kind: "enqueue", value: at } };
      }
      const output = takesEffect && head < values.length ? values[head++]! : null;
      return { input: { kind: "dequeue" }, output };
    };
  },
  counter: (draw) => {
    let sum = 0;
    return (takesEffect) => {
      if (draw(2) === 0) return { input: { kind: "read" }, output: sum };
      const delta = 1 + draw(5);
      if (takesEffect) sum += delta;
      return { input: { kind: "add", delta } };
    };
  },
};

/** Generates a linearizable history. Set and queue values are unique. */
export const objectHistory = (name: ObjectName, operations: number): History<unknown, unknown> => {
  const draw = createRandom(7);
  const step = objects[name](draw, operations);
  return callsOf(operations, draw).map(({ process, invokedAt, returnedAt, isLost }, at) => {
    const { input, output } = step(!isLost || draw(2) === 0, at);
    if (isLost) return { process, input, invokedAt };
    return { process, input, invokedAt, returnedAt, ...(output === undefined ? {} : { output }) };
  });
};
