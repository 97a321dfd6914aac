import { expect, it } from "vitest";
import { withFiles } from "../../../service/replication/files/with-files.ts";
import type { Slicing, StateMachine } from "../../../service/replication/index.ts";
import { slicingOf } from "../../../service/replication/state-machine.ts";
import { prepare, runOnce } from "../../../tools/simulator/index.ts";
import { replicate } from "./replicate.ts";

type State = { readonly items: number[] };

/** Unlike the default slicing, this one adds to the result of `init`. */
const slicing: Slicing<State> = {
  view: ({ items }) => ({ items: [...items] }),
  slice: ({ items }) => ({ chunk: items, next: null }),
  restore(state, chunk) {
    state.items.push(...(chunk as number[]));
    return state;
  },
};

const listOn = (initial: State) => ({
  name: "list",
  version: 1,
  init: () => ({ ...initial }),
  apply: ({ items }: State, item: number) => items.push(item),
  query: ({ items }: State) => items.length,
  hash: ({ items }: State) => items.length,
  slicing,
  checkpointing: slicing,
});

it.each<[string, (initial: State) => StateMachine<State, number, number, never, number>]>([
  ["in memory", listOn],
  ["on files", (initial) => withFiles(() => listOn(initial))],
])("simulated replicas and their snapshots don't share a constant that `init` returns: %s", (_, machineOf) => {
  const initial: State = { items: [] };
  const calls = () => ({ kind: "execute", command: 1 }) as const;
  const service = replicate(machineOf(initial), { replica: { snapshotEvery: 2 } });
  const prepared = prepare(service.scenario({ id: "test/list", title: "List", calls }));
  const plan = [{ kind: "crash", at: 1_500, node: 0, recoverAt: 1_520 }] as const;
  const setup = { ...prepared.setup, plan, windowMs: 1_600, faults: {} };
  const { violations, marks } = runOnce({ ...prepared, setup }, { kind: "seed", seed: 1, edits: [] });
  expect(violations).toEqual([]);
  expect([...marks.keys()].join()).toContain("a restored snapshot");
  expect(initial.items).toEqual([]);
});

type Range = { readonly keys: number[] };
const everything: Range = { keys: [2, 1] };

/** Uses each value that it gets as only a private copy allows. */
const owning: StateMachine<{ quota: Range }, Range, number, Range, number[]> = {
  name: "owning",
  version: 1,
  init: () => ({ quota: { keys: [] } }),
  policy: { propose: () => everything, adopt: (state, quota) => void Object.assign(state, { quota }) },
  apply: ({ quota }, { keys }) => quota.keys.push(keys.pop()!),
  query(_state, range) {
    expect(range).not.toBe(everything);
    return range.keys.sort();
  },
};

const inParts: typeof owning = {
  ...owning,
  slicing: slicingOf(owning),
  parts: {
    part: (state, range, cursor) => ({ result: owning.query(state, range), next: cursor === null ? 1 : null }),
    join: ([first]) => first!.sort(),
  },
};

it.each([
  ["whole answers", owning],
  ["answers in parts", inParts],
])("as over a network, a state machine gets its own copy of each command, query and policy: %s", (_, machine) => {
  const scenario = replicate(machine).scenario({
    id: "test/owning",
    title: "Owning",
    calls: (_draw, _client, call) =>
      call === 2 ? { kind: "execute", command: everything } : { kind: "query", query: everything },
  });
  expect(runOnce(prepare(scenario), { kind: "seed", seed: 1, edits: [] }).violations).toEqual([]);
  expect(everything).toEqual({ keys: [2, 1] });
});
