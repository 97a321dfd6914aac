// The diagram and the panels say what happened in the run, no more and no less.
import { describe, expect, it } from "vitest";
// Load the lab up front. Otherwise loading it would count against the first test's timeout.
import "./catalogue.ts";
import type { Trace } from "../../model/index.ts";
import { viewOf } from "../../tools/trace/index.ts";
import { faultBandsOf } from "../../tools/trace/scene/bands.ts";
import { type Layout, traits } from "../../tools/trace/scene/scene.ts";
import { entriesOf } from "../diagram/entries.ts";
import { Engine } from "./engine.ts";
import { plainRequest, type RunRequest, type StepPath } from "./run-request.ts";
import type { ShownRun } from "./worker-messages.ts";

const { answers } = new Engine("test", () => 0);
const run = async (request: RunRequest, layout: Partial<Layout> = {}): Promise<ShownRun> =>
  answers.run({ request, layout });
const textsOf = ({ scene }: ShownRun): string =>
  entriesOf(scene)
    .map(({ text }) => text)
    .join("\n");

const broken = async (id: string, words: string): Promise<ShownRun> => {
  const { request } = (await answers.describe({ id })).breaks.find(({ text }) => text.includes(words))!;
  return run((await answers.find({ request })).found!);
};

const example = async (id: string, words: string): Promise<ShownRun> =>
  answers.tell({ id, story: (await answers.describe({ id })).stories.findIndex((title) => title.includes(words)) });

describe("logical clocks", () => {
  it.each([
    ["clocks/lamport", "lamport", "time"],
    ["clocks/vector", "vector", "known"],
  ] as const)("in %s, picture and panel have the stamp that the protocol computes", async (id, labels, field) => {
    for (const seed of [1, 2, 3, 4, 5]) {
      const { stamps } = (await run({ ...plainRequest(id), seed }, { labels, isFolded: false })).scene;
      expect(stamps).not.toEqual([]);
      for (const { event, node, text } of stamps) {
        const { fields } = (await answers.states({ id: event })).find((one) => one.node === node)!;
        expect(JSON.stringify((await answers.event({ id: event })).clocks![labels])).toBe(text);
        // A crash in the middle of a step leaves no state.
        if (fields.length > 0) expect(fields.find(({ name }) => name === field)!.text.replaceAll(" ", "")).toBe(text);
      }
    }
  });

  it.each(["consensus/paxos", "consensus/raft-figure-2", "commit/two-phase"])(
    "in %s, each Lamport stamp follows from the dot before it and the arrow into it",
    async (id) => {
      const layout = { labels: "lamport", axis: "order", isFolded: false } as const;
      const { stamps, messages } = (await run(plainRequest(id), layout)).scene;
      const byPlace = new Map(stamps.map(({ node, at, text }) => [`${node} ${at}`, Number(text)]));
      const latest = new Map<number, number>();
      for (const { event, node, text } of stamps) {
        const row = messages.end.indexOf(event);
        const carried = row < 0 ? 0 : byPlace.get(`${messages.from[row]} ${messages.sentAt[row]}`)!;
        expect(Number(text)).toBe(Math.max(latest.get(node) ?? 0, carried) + 1);
        latest.set(node, Number(text));
      }
    },
  );
});

describe("a counterexample", () => {
  it.each([
    ["a reply is lost", /: dropped/],
    ["there is no bound", /to p\d: not delivered/],
  ])("keeps the message that a timeout waited for, if %s", async (words, missing) => {
    const shown = await broken("detectors/perfect", words);
    expect(shown.scene.layout.isFocused).toBe(true);
    expect(textsOf(shown)).toMatch(missing);
    expect(textsOf(await answers.layOut({ layout: { isFolded: true } }))).toMatch(missing);
  });

  it("lists the faults that are left after minimizing", async () => {
    expect((await broken("rpc/at-least-once", "counts twice")).summary.faults).toEqual(["1 duplicate"]);
  });
});

it("a pause ends when its time is up, also in a run that lacks the event of its end", () => {
  const view = viewOf({
    header: { nodes: [{ id: 0, name: "a" }] } as unknown as Trace["header"],
    events: [
      { id: 0, at: 0, kind: "pause", node: 0, name: "pause begin", data: { until: 5 } },
      { id: 1, at: 5, kind: "timer", node: 0 },
    ],
  });
  expect(faultBandsOf(view, (id) => id, 9)).toMatchObject([{ kind: "paused", from: 0, until: 1 }]);
});

it("the time of an event does not depend on the axis", async () => {
  const times = async (axis: Layout["axis"]): Promise<readonly number[]> =>
    entriesOf((await run(plainRequest("consensus/paxos"), { axis })).scene).map(({ timeMs }) => timeMs);
  expect(await times("order")).toEqual(await times("time"));
});

describe("step by step", () => {
  const stepping = async (id: string, steps?: StepPath): Promise<ShownRun["summary"]> => {
    // The page keeps the settings of the example.
    const request = (await answers.tell({ id, story: 0 })).summary.request!;
    return (await run({ ...request, steps: steps ?? (await answers.firstStep({ request })) })).summary;
  };

  it("stops at each messenger of the two generals, goes back to it, and can drop it", async () => {
    const id = "generals/two";
    const first = await stepping(id);
    const { path, taken } = first.next!.steps.find(({ whyNot }) => whyNot === "")!;
    const second = await stepping(id, { ...first.request!.steps!, path, taken });
    const reply = second.next!.steps.find(({ whyNot }) => whyNot === "")!;
    expect(reply.text).toMatch(/^general 1 receives/);
    const request = second.request!;
    expect((await stepping(id, await answers.rewind({ request, id: second.events - 1 }))).next).toEqual(first.next);
    const dropped = await answers.stepFate({ request, fate: reply.fates[0]! });
    expect((await stepping(id, { ...request.steps!, path: dropped })).violated).toBe("TG1");
  });

  it("does not offer the disk writes that Raft makes when it starts", async () => {
    const { next } = await stepping("consensus/raft-figure-2");
    expect(next!.steps.map(({ text }) => text).join()).toMatch(/^(?!.*disk).*timeout election/);
  });
});

describe("the Raft of figure 2", () => {
  it("has the terms and leaders that its states have, also across crashes", async () => {
    const { scene } = await run(plainRequest("consensus/raft-figure-2"), { axis: "order", isFolded: false });
    const led = scene.terms.filter(({ leads }) => leads);
    expect(led).not.toEqual([]);
    expect(new Set(led.map(({ term }) => term)).size).toBe(led.length);
    for (const { node, isDown, fields } of await answers.states({ id: undefined })) {
      const last = scene.terms.find((one) => one.node === node && one.until === scene.end);
      const textOf = (field: string): string | undefined => fields.find(({ name }) => name === field)?.text;
      if (isDown) expect(last).toBeUndefined();
      else expect([String(last?.term), last?.leads]).toEqual([textOf("currentTerm"), textOf("role") === '"leader"']);
    }
  });

  it("names the servers in its states", async () => {
    await example("consensus/raft-figure-2", "split vote");
    const { fields } = (await answers.states({ id: undefined }))[1]!;
    expect(Object.fromEntries(fields.map(({ name, text }) => [name, text]))).toMatchObject({
      currentTerm: "2",
      votedFor: "s2",
      nextIndex: "{s1: 1, s2: 1, s3: 1}",
      termAndVote: "{currentTerm: 2, votedFor: s2}",
    });
  });
});

it("marks the traitor and its lie, and no message of a loyal general", async () => {
  const { messages, bands } = (await example("byzantine/oral-messages", "He told me")).scene;
  expect(bands).toMatchObject([{ kind: "traitor", node: 2 }]);
  expect([...messages.from].filter((_, row) => messages.traits[row]! & traits.lie)).toEqual([2]);
});

it("the outline, the verdicts and the panels of a counterexample have these texts", async () => {
  const model = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" } as const;
  const { found } = await answers.find({ request: { ...plainRequest("links/perfect"), set: { n: 2 }, model } });
  const { summary, scene } = await run(found!, { axis: "order" });
  const entries = entriesOf(scene);
  const lines = [
    `${summary.violated} after ${summary.eventsToViolation} events, with ${summary.faults.join(", ")}`,
    ...summary.verdicts.map(({ property, verdict, checks, sentence }) =>
      `${property} ${verdict} ${checks}× ${sentence}`.trim(),
    ),
    ...scene.bands.map((band) => JSON.stringify(band)),
    `marks: ${JSON.stringify(scene.marks)}`,
  ];
  for (const { event: id, node, at, timeMs, text } of entries) {
    const { title, clocks, dotsBefore, dotsAfter } = await answers.event({ id });
    const { chain } = await answers.relate({ one: id, other: entries[0]!.event });
    const { isDown, fields } = (await answers.states({ id }))[node]!;
    lines.push(
      `${id} in column ${at} of lane ${node}, at ${timeMs} ms: ${text}`,
      `  ${title}, ${JSON.stringify(clocks)}, ${dotsBefore} before, ${dotsAfter} after, chain ${chain.map((link) => link.id)}`,
      ...(isDown ? ["  down"] : []),
      ...fields.flatMap(({ name, text, before }) => (before === null ? [] : `  ${name}: ${before} → ${text}`)),
    );
  }
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("test-support/counterexample.golden.txt");
});

it("a run's replay string opens the same run, and says whether other code made it", async () => {
  const { summary } = await run({ ...plainRequest("links/perfect"), seed: 5, set: { n: 2, loss: 0.3 } });
  const { request, ...facts } = await answers.open({ replay: summary.replay });
  expect([(await run(request)).summary.hash, facts]).toEqual([summary.hash, { isOtherCode: false, isOfLab: true }]);
  expect((await new Engine("other", () => 0).answers.open({ replay: summary.replay })).isOtherCode).toBe(true);
});
