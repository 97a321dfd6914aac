import { describe, expect, it } from "vitest";
import { runStory, type Scenario } from "../../tools/simulator/index.ts";
import { countedEvents } from "../../tools/trace/index.ts";
import { findScenario, scenarios } from "./index.ts";

const told = scenarios.flatMap((scenario) => {
  const { id, tellingRun } = scenario as unknown as Scenario;
  return tellingRun === undefined ? [] : [{ id, run: runStory(scenario, tellingRun) }];
});

/** Formats the top-level indications of a scenario's example run. */
const answersOf = (id: string): readonly string[] => {
  const { trace } = told.find((one) => one.id === id)!.run;
  return trace.events
    .filter(({ kind }) => kind === "answer")
    .map(({ node, name, data }) => `${trace.header.nodes[node!]!.name} ${name} ${JSON.stringify(data)}`);
};

describe("scripted example runs", () => {
  it("example runs number their scenes as the diagram does", () => {
    for (const { id, run } of told)
      expect([id, run.scenes.findLast(({ rows }) => rows !== null)?.rows?.last]).toEqual([
        id,
        countedEvents(run.trace.events),
      ]);
  });

  it("a receive that ends in a drop has its row in its own scene", () => {
    const receive = (process: string) => ({ ms: 2, step: "receive", process, from: "p0" }) as const;
    const scenes = [
      [
        { ms: 0, step: "call", process: "p0", request: "broadcast", args: ["m"] },
        { ms: 1, step: "fault", fault: { kind: "crash", at: 1, node: 1 } },
      ],
      [receive("p1")],
      [receive("p2")],
    ] as const;
    const story = { title: "", scenes: scenes.map((steps) => ({ caption: "", steps })) };
    expect(runStory(findScenario("broadcast/best-effort")!, story).scenes.map(({ rows }) => rows)).toEqual([
      { first: 1, last: 2 },
      { first: 3, last: 3 },
      { first: 4, last: 4 },
    ]);
  });

  it("a message that a caption calls lost, caught or cut off is dropped, or a partition is drawn", () => {
    const saysLost =
      /\b(?:(?:message|messages|ping|request|copy|copies|m1|accepts|heartbeats)\b[^.]* (?:is|are) lost|loses (?:it|the messages)|is caught|cuts? (?:it )?off)\b/i;
    const untrue = scenarios.flatMap((scenario) => {
      const { id, tellingRun, moreTellingRuns = [] } = scenario as unknown as Scenario;
      return [...(tellingRun === undefined ? [] : [tellingRun]), ...moreTellingRuns]
        .filter(({ title, scenes }) =>
          [title, ...scenes.map(({ caption }) => caption)].some((text) => saysLost.test(text)),
        )
        .filter(
          (story) =>
            !runStory(scenario, story).trace.events.some(
              ({ kind, name }) => kind === "drop" || name?.startsWith("partition"),
            ),
        )
        .map(({ title }) => `${id}: ${title}`);
    });
    expect(untrue).toEqual([]);
  });

  it("example runs end as their captions say", () => {
    expect(answersOf("generals/two")).toEqual(["general 1 stay []", "general 2 attack []"]);
    expect(answersOf("broadcast/causal-waiting")).toEqual([
      'p1 deliver [0,"Who has the key?"]',
      'p2 deliver [0,"Who has the key?"]',
      'p2 deliver [1,"I have it."]',
    ]);
    expect(answersOf("byzantine/oral-messages")).toEqual(['g2 obey ["retreat"]']);
    expect(answersOf("byzantine/pbft")).toEqual(["client 1 returned [null]"]);
    expect(answersOf("commit/two-phase")).toEqual(["participant 1 inDoubt [1]", "participant 2 inDoubt [1]"]);
    expect(answersOf("links/fair-loss").map((text) => text.slice(-4, -2))).toEqual(["m2", "m2", "m4", "m3"]);
    expect(answersOf("links/stubborn")).toEqual(['p1 deliver [0,"m1"]', 'p1 deliver [0,"m1"]']);
    expect(answersOf("links/perfect")).toEqual(['p1 deliver [0,"m1"]']);
    expect(answersOf("links/fifo")).toEqual(['p1 deliver [0,"m1"]', 'p1 deliver [0,"m2"]']);
    expect(
      answersOf("convergence/last-writer-wins")
        .slice(-2)
        .map((text) => text.slice(0, 19)),
    ).toEqual(['p1 changed ["coffee', 'p0 changed ["coffee']);
    expect(answersOf("consensus/ben-or")).toEqual(["p0 decide [0]", "p1 decide [0]"]);
    expect(answersOf("links/bridge")).toEqual(['p2 deliver [0,"m1"]']);
    expect(answersOf("detectors/eventually-perfect")).toEqual(["p0 suspect [1]", "p0 restore [1]"]);
    expect(answersOf("clocks/lease")).toEqual(["holder 1 acquired []", "holder 2 acquired []", "holder 1 expired []"]);
  });
});
