import { expect, it } from "vitest";
// Load the lab up front. Otherwise loading it would count against the first test's timeout.
import "./catalogue.ts";
import { outcomes, traits } from "../../tools/trace/scene/scene.ts";
import { Engine } from "./engine.ts";
import { plainRequest, type RunRequest } from "./run-request.ts";
import type { ShownRun } from "./worker-messages.ts";

const { answers } = new Engine("test", () => 0);
const run = async (id: string, change: Partial<RunRequest> = {}): Promise<ShownRun> =>
  answers.run({ request: { ...plainRequest(id), ...change }, layout: { isFolded: false, axis: "order" } });

it("messages arrive after they are sent, and each answered operation contains its linearization point", async () => {
  const { messages, operations, linearization } = (await run("registers/abd")).scene;
  expect(
    messages.outcome.every((one, row) => one !== outcomes.delivered || messages.endsAt[row]! > messages.sentAt[row]!),
  ).toBe(true);
  const answered = operations.filter(({ answer }) => answer !== null);
  expect(answered).not.toEqual([]);
  for (const { node, from, until } of answered)
    expect(linearization.some((point) => point.node === node && point.at >= from && point.at <= until)).toBe(true);
});

it("the folded view hides most of Raft's messages, and counts the hidden ones", async () => {
  const all = (await run("consensus/raft-stale-read", { set: { operations: 2, n: 3 } })).scene;
  const few = (await answers.layOut({ layout: { isFolded: true } })).scene;
  expect(few.messages.count).toBeLessThan(all.messages.count / 2);
  expect(few.messages.count + few.foldable).toBe(all.messages.count);
});

it("marks messages that a partition or a protocol holds back", async () => {
  const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;
  const faults = [{ kind: "partition", at: 0, until: 500, form: "full", left: [0], right: [1, 2] }] as const;
  const { scene } = await run("broadcast/best-effort", { model, faults });
  expect(scene.messages.traits).toContain(traits.held);
  expect(scene.bands.map(({ kind }) => kind)).not.toContain("held back");
  expect((await run("broadcast/total-order-lamport")).scene.bands.map(({ kind }) => kind)).toContain("held back");
});

it("if an earlier message is dropped from a run, the other steps remain and no property is reported as holding", async () => {
  const model = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" } as const;
  const after = async (path: readonly number[]): Promise<ShownRun["summary"]> =>
    (await run("broadcast/best-effort", { model, steps: { path, crashesMax: 1, lossesMax: 1_000 } })).summary;
  let summary = await after([]);
  for (const word of ["client", "receives", "receives"])
    summary = await after(
      summary.next!.steps.findLast(({ text, whyNot }) => whyNot === "" && text.includes(word))!.path,
    );
  const { steps } = summary.next!;
  const lost = steps.find(({ fates }) => fates.length > 0)!;
  const changed = await after(await answers.stepFate({ request: summary.request!, fate: lost.fates[0]! }));
  expect(changed.next!.steps.map(({ text }) => text)).toEqual(
    steps.filter((one) => one !== lost).map(({ text }) => text),
  );
  expect(changed.verdicts.map(({ verdict }) => verdict)).not.toContain("holds");
});

it("in a bridge partition, the bridge node is not drawn as cut off", async () => {
  const faults = [{ kind: "partition", at: 1, until: 50, form: "bridge", left: [0, 1], right: [1, 2] }] as const;
  const { bands } = (await run("consensus/raft-stale-read", { set: { operations: 1, n: 3, cutAtMs: 0 }, faults }))
    .scene;
  expect(bands).toMatchObject([{ node: 0, text: "cut off from s3" }]);
});

it("liveness is unknown, not violated, if an edit withholds a message on a reliable network", async () => {
  const edits = [1, 2, 3, 5, 6, 7].map((which) => ({ name: "never", which, count: 0, value: 1 }));
  const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;
  const { verdicts } = (await run("broadcast/best-effort", { edits, model })).summary;
  expect(verdicts.find(({ kind }) => kind === "liveness")?.verdict).toBe("unknown");
});

it("folding keeps equal messages that belong to different operations", async () => {
  expect((await run("registers/abd")).scene.foldable).toBe(0);
});

it("the adversary of FLP finds a schedule that never decides", async () => {
  const request = await answers.adversary({ request: plainRequest("consensus/flp") });
  expect((await run("consensus/flp", request)).summary.violated).toBe("C1");
});

it("a scenario's description mentions no command-line option", async () => {
  const [chapter] = await answers.list({});
  expect((await answers.describe(chapter!.scenarios[0]!)).about).not.toContain("--");
});

it("lists the client calls that were removed to minimize a counterexample", async () => {
  const { summary } = await run("consensus/raft-stale-read", {
    set: { operations: 1, n: 3 },
    edits: [{ name: "omit-call", which: 1, count: 0, value: 1 }],
  });
  expect(summary.removedCalls).toEqual(['write("1") at s3']);
});

it("rewinding to an event offers the same choices as before that event", async () => {
  const after = async (path: readonly number[]): Promise<ShownRun["summary"]> =>
    (await run("broadcast/best-effort", { steps: { path, crashesMax: 1, lossesMax: 0 } })).summary;
  const seen = [await after([])];
  while (seen.length < 4)
    seen.push(await after(seen.at(-1)!.next!.steps.findLast(({ whyNot }) => whyNot === "")!.path));
  const { request } = seen.pop()!;
  for (const { events, next } of seen)
    expect((await after((await answers.rewind({ request: request!, id: events })).path)).next).toEqual(next);
});

it("refuses a trace file of more than 400 MB, or of more than 200 processes", async () => {
  const large = Object.defineProperty(new Blob([]), "size", { value: 400_000_001 });
  await expect(answers.read({ file: large, name: "a" })).rejects.toThrow("larger than 400 MB");
  await run("broadcast/best-effort");
  const header = JSON.parse((await answers.export({ format: "trace", all: true })).split("\n")[0]!);
  const read = (length: number) => {
    const nodes = Array.from({ length }, (_, id) => ({ id, name: `p${id}` }));
    return answers.read({ file: new Blob([`${JSON.stringify({ ...header, nodes })}\n`]), name: "a" });
  };
  expect((await read(200)).summary.origin).toBe("trace");
  await expect(read(201)).rejects.toThrow("the studio draws at most 200");
});
