import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import type { storeMachine } from "../../src/service/store/index.ts";
import { chunksOf, HostedStore } from "../../src/service/store/test-support/hosted-store.ts";
import { ensureEqual } from "../support/for-seeds.ts";
import { runsOf } from "../support/scale.ts";
import { RandomStore } from "../support/store-requests.ts";
import { unpack } from "./release.ts";

const folder = unpack("0.2.0", "store", mkdtempSync(join(tmpdir(), "quorate-released-")));
afterAll(() => rmSync(folder, { recursive: true }));

const released: { keyValueMachine: typeof storeMachine } = await import(
  /* @vite-ignore */ pathToFileURL(join(folder, "store.mjs")).href
);

it.each([
  { changesMax: 3 },
  { changesMax: 250 },
  { changesMax: 500, historyBytesMax: 400 },
  { changesMax: 500, historyBytesMax: 100 },
])("before the first epoch, answers, hashes and snapshots are those of 0.2.0: %o", (history) => {
  const limits = { ...history, storeBytesMax: 1_600 };
  const [requests, old] = [new RandomStore(5, limits), released.keyValueMachine(limits)];
  const layout = { fileBytesMin: 200, fileBytesMax: 2_000, tailBytesMax: 100, batchKeys: 2 };
  let [store, state] = [new HostedStore(limits, layout), old.init()];
  for (let step = 0; step < runsOf(1_000, 50_000); step++) {
    if (step === 150)
      for (const [machine, own] of [
        [old, state],
        [store.machine, store.state],
      ] as const)
        machine.enable!(own, "coordination");
    old.passTime!(state, step * 200_000);
    store.passTime(step * 200_000);
    requests.state = store.state;
    const deletesAndReads = [
      { kind: "delete", ...requests.keys() },
      { kind: "range", ...requests.range() },
    ] as const;
    const command = requests.oneIn(15)
      ? ({ kind: "transaction", compare: [], success: deletesAndReads, failure: [] } as const)
      : requests.command();
    ensureEqual(store.apply(command, false), old.apply(state, command, { index: 0, place: 0, timeMs: 0 }), "an answer");
    store.machine.maintain!(store.state);
    if (requests.oneIn(30)) {
      const chunks = chunksOf(store.machine.slicing, store.machine.slicing.view(store.state));
      state = chunks.reduce<typeof state>((own, chunk) => old.slicing!.restore(own, chunk, 2), old.init());
    } else if (requests.oneIn(29)) {
      store = new HostedStore(limits, layout);
      for (const chunk of chunksOf(old.slicing!, old.slicing!.view(state)))
        store.machine.slicing.restore(store.state, chunk, 2);
    }
    ensureEqual(store.hash, old.hash!(state), "the hash");
    if (step < 150) continue;
    const revision = Math.max(requests.revision(), store.state.coordination!.enabledAt + 1);
    const watch = { kind: "changes", keys: requests.keys(), after: revision, previous: true } as const;
    for (const query of [watch, { ...requests.range(), revision }])
      ensureEqual(store.query(query), old.query(state, query), "a result");
  }
  expect(store.state.history!.oldest).toBeGreaterThan(store.state.coordination!.enabledAt + 1);
});
