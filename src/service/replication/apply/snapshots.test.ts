import { expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { stack } from "../../../model/index.ts";
import { withCopiedInit } from "../copied-init.ts";
import type { StateMachine } from "../state-machine.ts";
import { machineHost } from "./machine-host.ts";
import { addChunk, beginRestore } from "./service-snapshot.ts";

it("a replica restores each snapshot into an empty state, even if `init` returns a constant", () => {
  const empty = { items: [] as number[] };
  const list: StateMachine<typeof empty, number, number, null, number[]> = {
    name: "list",
    version: 1,
    init: () => empty,
    apply: ({ items }, item) => items.push(item),
    query: ({ items }) => items,
    slicing: {
      view: ({ items }) => ({ items: [...items] }),
      slice: ({ items }) => ({ chunk: items, next: null }),
      restore(state, chunk) {
        state.items.push(...(chunk as number[]));
        return state;
      },
    },
  };
  const limits = { expiryMs: 1_000, sessionsMax: 1, commandsMax: 1 };
  const { machine, answers } = manualHost(stack(machineHost(withCopiedInit(list), { limits, hashEvery: 100 }), {}));
  machine.boot();
  const header = { kind: "service", machine: "list", version: 1, timeMs: 0, addresses: new Map() };
  for (const items of [[1], [1, 2]]) {
    machine.request("restore", [items.length, 0, header, false]);
    machine.request("restore", [items.length, 1, { kind: "machine", chunk: items }, true]);
  }
  machine.request("query", [1, [null]]);
  expect(JSON.stringify(answers.at(-1))).toContain('"result":[1,2]');
  expect(empty).toEqual({ items: [] });
});

it("a state that keeps a chunk can change without changing the snapshot in the log", () => {
  const list: StateMachine<number[], number, number, null, number[]> = {
    name: "list",
    version: 1,
    init: () => [],
    apply: (items, item) => items.push(item),
    query: (items) => items,
    slicing: {
      view: (items) => [...items],
      slice: (chunk) => ({ chunk, next: null }),
      restore: (_state, chunk) => chunk as number[],
    },
  };
  const chunk = [1];
  const header = { kind: "service", machine: "list", version: 1, timeMs: 0, addresses: new Map() } as const;
  const incoming = beginRestore(header, list, list.init());
  addChunk(incoming, { kind: "machine", chunk }, list.slicing!);
  incoming.data.push(2);
  expect([incoming.data, chunk]).toEqual([[1, 2], [1]]);
});
