import { describe, expect, it } from "vitest";
import type { Trace } from "../../model/index.ts";
import {
  type AnyScenario,
  type Labels,
  prepare,
  runOnce,
  runStory,
  type Scenario,
  scenario,
} from "../../tools/simulator/index.ts";
import { drawDiagram, eventText, LABEL_WIDTH, readTrace, viewOf, writeTrace } from "../../tools/trace/index.ts";
import { findScenario, raftExercises, scenarios } from "./index.ts";

const seed = { kind: "seed", seed: 1, edits: [] } as const;

/** The stories of a scenario, or else the start of a random run. */
const openingRuns = (one: AnyScenario): readonly Trace[] => {
  const { tellingRun, moreTellingRuns = [] } = one as unknown as Scenario;
  const stories = tellingRun === undefined ? moreTellingRuns : [tellingRun, ...moreTellingRuns];
  if (stories.length > 0) return stories.map((story) => runStory(one, story).trace);
  return [runOnce(prepare(one), seed, { trace: true, eventsMax: 1_500 }).trace!];
};

const labelsOf = (trace: Trace): readonly string[] => {
  const view = viewOf(trace);
  return trace.events
    .filter(({ kind }) => ["send", "call", "answer", "timer", "note"].includes(kind))
    .map((event) => eventText(event, view, 200).replace(/^(?:request|indication) /, ""));
};

describe("the labels of the lab", () => {
  it("no label of an opening run has a raw object, a long number or a cut, or is wider than a diagram allows", () => {
    const unreadable = [...scenarios, ...raftExercises].flatMap((one) => {
      // The values that marshalling must preserve are its subject: they are long on purpose.
      if (one.id === "rpc/marshalling") return [];
      const labels = openingRuns(one).flatMap(labelsOf);
      const found = labels.find((text) => text.length > LABEL_WIDTH || /[{}…]|no field|undefined|\d{11}/.test(text));
      return found === undefined ? [] : [`${one.id}: ${found}`];
    });
    expect(unreadable).toEqual([]);
  });

  it.each([
    ["consensus/raft-figure-2", "RequestVoteReply(t2, yes)"],
    ["consensus/multi-paxos", "prepare(0, from slot 1)"],
    ["membership/swim", "ping(p2, [p1 suspect 0])"],
    ["convergence/last-writer-wins", '"tea" at (1, p0)'],
    ["detectors/eventually-perfect", "suspect(p1)"],
  ])("%s shows %s, also from a trace file", (id, label) => {
    const traces = openingRuns(findScenario(id)!);
    expect(traces.flatMap((trace) => labelsOf(readTrace(writeTrace(trace))))).toContain(label);
  });

  it("no story is cut in a terminal of 80 columns", () => {
    const cut = scenarios
      .filter((one) => (one as unknown as Scenario).tellingRun !== undefined)
      .flatMap((one) => openingRuns(one).flatMap((trace) => drawDiagram(trace, { width: 80 }).split("\n")))
      .filter((line) => /[^ ]…/.test(line));
    expect(cut).toEqual([]);
  });

  const paxos = findScenario("consensus/paxos") as unknown as Scenario;

  it("labels do not change the hash of a run", () => {
    const hashOf = (labels: Labels): number =>
      runOnce(prepare(scenario({ ...paxos, labels })), seed, { trace: true }).hash;
    expect(hashOf({ prepare: "p{ballot}" })).toBe(hashOf({}));
  });

  it.each(["prepare({balot})", "prepare({balot?})"])("the label %s names its misspelt field", (template) => {
    const { trace } = runOnce(prepare(scenario({ ...paxos, labels: { prepare: template } })), seed, { trace: true });
    expect(labelsOf(trace!)).toContain("prepare(<no field balot: write ballot>)");
  });

  it.each([
    [{ prepare: "prepare({ballot)" }, 'the label "prepare" has the invalid placeholder {ballot); write {field},'],
    [{ prepare: "{ballot:name}" }, "has the invalid placeholder {ballot:name}"],
    [{ prepare: () => "" }, 'the label "prepare" must be a string, such as "prepare({ballot})"'],
    [["prepare"], "labels must be an object"],
  ])("the labels %j are refused with the remedy", (labels, sentence) => {
    expect(() => prepare(scenario({ ...paxos, labels: labels as never }))).toThrow(sentence);
  });
});
