const listOf = (length) => Array.from({ length }).reduce((next) => ({ next }), null);
const cycle = () => {
  const list = [];
  list.push(list);
  return list;
};

const revoked = () => {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
};

const values = {
  "a revoked proxy": revoked,
  NaN: () => Number.NaN,
  Date: () => new Date(0),
  "an integer key": () => ({ 7: "seat" }),
  "a cycle": cycle,
  "a list of 98": () => listOf(98),
  "a list of 92": () => listOf(92),
  "a sparse array": () => Object.assign([], { 4000000000: 1 }),
  repair: () => 0,
};

/** Counts its commands. A command may also put one of `values` into the state, or set a deadline that throws. */
export const faultyMachine = {
  name: "faulty",
  version: 1,
  init: () => ({ count: 0, value: 0, dueMs: null, failures: 0 }),
  apply(state, command, { timeMs }) {
    if (command in values) state.value = values[command]();
    if (command === "deadline") state.dueMs = timeMs + 50;
    if (command === "repair") state.dueMs = null;
    return ++state.count;
  },
  query: ({ count, failures }) => ({ count, failures }),
  usesReserve: (command) => command === "repair",
  passTime(state, timeMs) {
    if (state.dueMs === null || timeMs < state.dueMs) return;
    state.failures++;
    throw new Error("no such user");
  },
  dueMs: ({ dueMs }) => dueMs ?? Number.MAX_SAFE_INTEGER,
};
