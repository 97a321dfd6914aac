import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Reply } from "../engine/worker-messages.ts";
import { pageExaminer } from "../exercise/page-examiner.ts";
import { Simulator, type SimulatorWorker } from "./simulator.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Asks for a search of a hand-in. The worker answers only what the test replies for it. */
const searching = async (isOwn = false) => {
  const worker: SimulatorWorker = { onmessage: null, onerror: null, postMessage() {}, terminate: vi.fn() };
  const examiner = pageExaminer({ name: "raft", isOwn } as never, new Simulator(() => worker), 1);
  const judged = examiner.searchSeeds({} as never).catch(examiner.resultOfError);
  await vi.advanceTimersByTimeAsync(0);
  return { worker, judged, reply: (data: Reply) => worker.onmessage!({ data } as MessageEvent<Reply>) };
};

it("a step that hangs for 20 seconds is stopped, and leaves its test undecided", async () => {
  const { worker, judged, reply } = await searching();
  reply("alive");
  await vi.advanceTimersByTimeAsync(19_999);
  expect(worker.terminate).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(worker.terminate).toHaveBeenCalled();
  expect(await judged).toMatchObject({ outcome: "unknown", summary: expect.stringContaining("loops forever") });
});

it("a test that makes progress may take 300 seconds, and is then undecided", async () => {
  const { worker, judged, reply } = await searching();
  for (let seconds = 0; seconds < 300; seconds += 10) {
    expect(worker.terminate).not.toHaveBeenCalled();
    reply("alive");
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(worker.terminate).toHaveBeenCalled();
  expect(await judged).toMatchObject({ outcome: "unknown" });
});

it("a worker that dies, as without memory, leaves its test undecided", async () => {
  const { worker, judged } = await searching();
  worker.onerror!({ message: "out of memory" } as ErrorEvent);
  expect(await judged).toMatchObject({ outcome: "unknown" });
});

it.each([
  ["a teacher's exercise", true, false, "unknown"],
  ["the hand-in for a teacher's exercise", true, true, "violated"],
  ["an exercise of the course", false, false, "violated"],
])("an exception in %s that ends the search is judged by its origin", async (_where, isOwn, isOfHandIn, outcome) => {
  const { judged, reply } = await searching(isOwn);
  reply({ answer: { kind: "failure", message: "see notes.ts:1", isOfHandIn } });
  expect(await judged).toMatchObject({ outcome });
});
