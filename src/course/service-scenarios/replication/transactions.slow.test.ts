import { expect, it } from "vitest";
import type { Loose } from "../../../../test/support/loose.ts";
import { firstSeed } from "../../../../test/support/scale.ts";
import { assertHolds } from "../../../entries/testing.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { answersAreKept } from "./answers-are-kept.ts";
import { replicate, type ServiceScenario } from "./replicate.ts";
import { upgradeScenario } from "./upgrade/upgrade.scenario.ts";

type Command = { readonly kind: string; readonly name: string; readonly unique: string };

/** Makes the mistakes that transactions must render harmless. */
const usersWith = (step: number): StateMachine<Loose, Command, unknown, string, unknown> => ({
  name: "users",
  version: 1,
  init: () => ({ byName: new Map(), all: [], startedMs: Date.now() }),
  apply({ byName, all }, { kind, name }, { timeMs }) {
    if (!byName.has(name)) all.push(byName.set(name, { name, id: crypto.randomUUID(), credit: 0 }).get(name));
    const user = byName.get(name);
    user.credit += step + Math.floor(3 * Math.random());
    user.untilMs = timeMs + 300;
    if (kind === "throw") throw new Error("halfway");
    return [user.id, user.credit, new Date().toISOString()];
  },
  query: ({ all }, name) => all.reverse().find((user: Loose) => user.name === name) ?? null,
  passTime(state, timeMs) {
    for (const [name, { untilMs }] of state.byName) if (untilMs <= timeMs) state.byName.delete(name);
    state.all = state.all.filter(({ untilMs }: Loose) => untilMs > timeMs);
  },
  dueMs: ({ all }) => Math.min(...all.map(({ untilMs }: Loose) => untilMs)),
});

const scenarioOf = (machine: ReturnType<typeof usersWith>, more: Partial<ServiceScenario<Command, string>> = {}) =>
  replicate(machine, { limits: { expiryMs: 600 } }).scenario({
    id: "test/transactions",
    title: "Transactions",
    timeoutMs: 3_000,
    callsEach: 0,
    properties: [answersAreKept()],
    calls(draw, client, call) {
      const name = "ab"[draw.below("name", 2)]!;
      const kind = ["query", "pay", "pay", "throw"][draw.below("kind", 4)]!;
      const command = { kind, name, unique: `${client}.${call}` };
      return kind === "query" ? { kind, query: name } : { kind: "execute", command };
    },
    ...more,
  });

const options = { seed: firstSeed, runs: 40 };

it("transactions hold under all faults, with clocks, randomness, errors and shared objects", async () => {
  await assertHolds(scenarioOf(usersWith(1)), options);
});

it("transactions hold for pipelined clients", async () => {
  await assertHolds(scenarioOf(usersWith(1), { pipelined: true, pauseMs: 5 }), options);
});

it("an edit of the code is harmless in a rolling upgrade", async () => {
  await assertHolds(upgradeScenario(scenarioOf(usersWith(1)), scenarioOf(usersWith(10))), { ...options, runs: 15 });
});

it("a migration in a rolling upgrade runs once, and no code meets a state of another form", async () => {
  const old = usersWith(1);
  const inner = (state: Loose) => state.inner;
  const next: typeof old = {
    name: old.name,
    version: 2,
    init: () => ({ inner: old.init() }),
    migrate: (state) => ({ inner: { ...state, byName: new Map(state.byName) } }),
    apply: (state, command, turn) => old.apply(inner(state), command, turn),
    query: (state, name) => old.query(inner(state), name),
    passTime: (state, timeMs) => old.passTime!(inner(state), timeMs),
    dueMs: (state) => old.dueMs!(inner(state)),
  };
  await assertHolds(upgradeScenario(scenarioOf(old), scenarioOf(next)), { ...options, runs: 15 });
});

it("a promise of the state machine is a violation", async () => {
  const apply = () => void Promise.reject(new Error("no mail server"));
  const search = async () => assertHolds(scenarioOf({ ...usersWith(1), apply }), options);
  await expect(search()).rejects.toThrow("apply makes a promise");
});
