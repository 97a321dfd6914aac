import { expect, it } from "vitest";
import { plainRequest, type RunRequest } from "../engine/run-request.ts";
import { rerunFile } from "./rerun-file.ts";

interface Save {
  readonly isHandIn?: boolean;
  /** The violated property before and after the save. */
  readonly before?: string;
  readonly after?: string;
  /** Whether the new code can repeat the earlier run. */
  readonly fits?: boolean;
  /** Whether a search finds a violation. */
  readonly finds?: boolean;
}

const request = { ...plainRequest("file:old"), seed: 7, edits: [{ name: "loss", which: 0, count: 0, value: 1 }] };

/** What the page says after a save, the run that it shows, and the searches that it makes. */
const saved = async ({ isHandIn, before, after, fits = true, finds }: Save) => {
  const file = { id: "file:new", path: "a.ts", exercise: isHandIn ? "raft" : undefined };
  const verdictOf = (property?: string) => property && { property, name: "Order" };
  const searches: string[] = [];
  let shown: RunRequest | undefined;
  const ask = async (kind: string, question: { request: RunRequest; runs?: number }) => {
    if (kind === "run" && !fits && question.request.edits.length > 0) throw new Error("no such step");
    if (kind === "run") shown = question.request;
    if (kind === "find") searches.push(`${question.request.set["stage"]} ${question.runs}`);
    return { found: finds ? request : null };
  };
  const store = {
    request: { value: request },
    file: { value: file },
    violation: { value: verdictOf(before) },
    notice: { value: "" },
    search: {},
    branches: { value: [] },
    branch: {},
    view: { scene: { value: { layout: {} } } },
    simulator: { ask, switchFile: (_file: unknown, work: (one: typeof ask) => unknown) => work(ask) },
    attempt: (work: () => unknown) => work(),
    start() {},
    adopt() {
      store.violation.value = verdictOf(after);
    },
  };
  await rerunFile(store as never, file as never);
  return { notice: store.notice.value, shown, searches };
};

it("a save repeats the run with its seed and edits, and says that the violation is still there", async () => {
  expect(await saved({ before: "P", after: "P" })).toEqual({
    notice: "a.ts has changed. This is the same seed on the new code. It still violates Order (P).",
    shown: { ...request, scenario: "file:new" },
    searches: [],
  });
});

it("if the violation is gone, the page searches, and shows what it finds", async () => {
  expect((await saved({ before: "P" })).notice).toMatch(/It no longer violates Order \(P\)\.$/);
  expect((await saved({ before: "P", finds: true })).notice).toMatch(/no longer violates .*, but this run fails\.$/);
  expect((await saved({})).searches).toEqual([]);
});

it("if the run's steps no longer exist, the page shows a random run, and says so", async () => {
  const expected = { notice: expect.stringContaining("this is a random run"), shown: { seed: 7, edits: [] } };
  expect(await saved({ fits: false })).toMatchObject(expected);
});

it("a hand-in is searched in 100 runs without faults, and then with faults", async () => {
  expect((await saved({ isHandIn: true })).searches).toEqual(["no-faults 100", "faults undefined"]);
  expect((await saved({ isHandIn: true, finds: true })).searches).toEqual(["no-faults 100"]);
});
