import { expect, it } from "vitest";
import { Engine } from "../engine/engine.ts";
import { plainRequest } from "../engine/run-request.ts";
import { RunStore } from "./run-store.ts";
import { Simulator } from "./simulator.ts";

/** A store whose worker is an engine in this thread. */
const started = async (): Promise<RunStore> => {
  const { answers } = new Engine("test", () => 0);
  const worker = {
    onmessage: (_event: object) => {},
    terminate() {},
    postMessage: ({ kind, ask }: { kind: keyof typeof answers; ask: never }) =>
      Promise.resolve()
        .then(() => answers[kind](ask) as unknown)
        .then(
          (answer) => ({ answer }),
          ({ message }) => ({ error: message }),
        )
        .then((data) => worker.onmessage({ data })),
  };
  const store = new RunStore(new Simulator(() => worker as never));
  await store.start(plainRequest("broadcast/best-effort"), "first");
  return store;
};

it("keeps each run as a branch, undoes to its parent, and stays there if a run fails", async () => {
  const store = await started();
  await store.fork({ seed: 2 }, "second");
  await store.fork({ seed: 3 }, "third");
  await store.undo();
  expect([store.branch.value, store.request.value!.seed]).toEqual([1, 2]);
  await store.fork({ seed: 4 }, "fourth");
  const failing = store.start(plainRequest("none"), "fifth");
  expect(store.tasks.value).toEqual(["Running"]);
  await failing;
  expect(store.branches.value.map(({ label, parent }) => `${label} ${parent}`)).toEqual([
    "first null",
    "second 0",
    "third 1",
    "fourth 1",
  ]);
  expect([store.branch.value, store.tasks.value, store.error.value]).toEqual([
    3,
    [],
    'The lab has no scenario "none".',
  ]);
  await store.showBranch(0);
  expect([store.request.value!.seed, store.error.value]).toEqual([1, ""]);
});

it("selects and relates events, also after its worker was stopped, and unfolds for clock labels", async () => {
  const store = await started();
  const [first, last] = [0, -1].map((at) => store.view.entries.value.at(at)!);
  const picked = () => [store.selected.value?.id, store.relation.value !== null, store.isRelating.value];
  store.simulator.stop();
  await store.pick(first!.event);
  store.isRelating.value = true;
  await store.pick(last!.event);
  expect(picked()).toEqual([first!.event, true, false]);
  store.view.stopAt(0);
  await store.goTo(last!.event);
  expect([...picked(), store.view.playhead.value]).toEqual([last!.event, false, false, last!.at]);
  await store.layOut({ isFolded: true, axis: "time" });
  await store.layOut({ labels: "vector" });
  await store.fork({ seed: 2 }, "second");
  expect(store.view.scene.value!.layout).toMatchObject({ isFolded: false, axis: "time", labels: "vector" });
  expect(picked()).toEqual([undefined, false, false]);
});
