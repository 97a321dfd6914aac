import { describe, expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { doubleEchoScenario } from "../../src/course/textbook/byzantine/double-echo.scenario.ts";
import { among, type Bound, refusalOf } from "../../src/model/index.ts";
import { type AnyScenario, prepare, runOnce, type Scenario, type Setup } from "../../src/tools/simulator/index.ts";
import { drawing } from "../support/drawing.ts";
import { manualHost } from "../support/manual-host.ts";
import { runsOf } from "../support/scale.ts";
import { malformed, notPlain } from "./malformed.ts";

/** A message from an honest run, used as the template for malformed ones. */
interface SampleMessage {
  readonly channel: string;
  readonly body: unknown;
}

const samplesMax = 400;
const seeds = runsOf(40, 160);
const liesMin = runsOf(125, 500);

const sampleMessages = (scenario: AnyScenario, model: Scenario["model"]): readonly SampleMessage[] => {
  const prepared = prepare(scenario, {}, model);
  const samples = [1, 2, 3].flatMap((seed) => {
    const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, eventsMax: 2_000 });
    return (trace?.events ?? []).flatMap(({ kind, path, data }) =>
      kind === "send" && path !== undefined ? [{ channel: path, body: data }] : [],
    );
  });
  return samples.slice(0, samplesMax);
};

/** Changes a scenario so that its Byzantine processes and its network send only malformed messages. */
const withMalformedMessages = (scenario: Scenario, samples: readonly SampleMessage[], seed: number): AnyScenario => {
  const below = drawing(seed);
  const vocabulary = Array.from({ length: 60 }, () => {
    const { channel, body } = samples[below(samples.length)]!;
    return { channel, body: malformed(below, body) };
  }).filter(({ body }) => refusalOf(body, "word") === undefined);
  const setup: Scenario["setup"] = (...args): Setup => {
    const made = scenario.setup(...args);
    return {
      ...made,
      vocabulary,
      faults: { ...made.faults, behaviours: ["arbitrary"], traitorsSpeak: "at every step" },
    };
  };
  return { ...scenario, setup } as unknown as AnyScenario;
};

/** Each pair of a scenario and a claimed model that has Byzantine processes or an arbitrary network. */
const byzantineCases = (scenarios as unknown as readonly Scenario[]).flatMap((scenario) =>
  [scenario.model, ...(scenario.alsoModels ?? [])]
    .filter(({ network, nodes }) => network === "arbitrary" || nodes === "byzantine")
    .map((model) => ({ scenario, model, words: sampleMessages(scenario as unknown as AnyScenario, model) })),
);

describe("a message from a process outside the group", () => {
  it("a message from outside the group does not count toward a quorum", () => {
    const { setup } = prepare(doubleEchoScenario);
    const host = manualHost(among([0, 1, 2, 3], setup.processes[0]!.stack as Bound<never>), { nodes: [0, 1, 2, 3, 4] });
    host.machine.boot();
    const [channel] = host.channels.names;
    const say = (kind: string, from: number) => host.deliver(channel!, from, { kind, origin: 1, message: "attack" });
    for (const stranger of [2, 3, 4, 5]) say("ready", stranger);
    expect(host.answers).toEqual([]);
    say("ready", 1);
    expect(host.answers).toHaveLength(1);
  });
});

describe("malformed messages", () => {
  it("malformed messages are tested on at least five scenarios", () => {
    expect(byzantineCases.length).toBeGreaterThanOrEqual(5);
    for (const { words: samples } of byzantineCases) expect(samples.length).toBeGreaterThan(0);
  });

  for (const { scenario, model, words: samples } of byzantineCases) {
    describe(`${scenario.id}, ${model.network} × ${model.nodes}`, () => {
      it("malformed messages never make a handler throw", () => {
        const { setup } = prepare(scenario as unknown as AnyScenario, {}, model);
        const below = drawing(1);
        const last = setup.processes.length - 1;
        for (let round = 0; round < 20; round++) {
          const wire = round % 4 > 0;
          const nodes = setup.processes.map((_, node) => node);
          const host = manualHost(setup.processes[1]!.stack, { self: 1, nodes });
          host.machine.boot();
          for (let count = 0; count < 200; count++) {
            const { channel, body } = samples[below(samples.length)]!;
            const nonsense = wire ? malformed(below, body) : malformed(below, body, notPlain());
            const from = below(20) === 0 ? last + 1 + below(3) : below(last + 1);
            host.deliver(channel, from, nonsense);
            if (below(50) === 0 && host.armed.length > 0) host.machine.fire(host.armed.shift()!);
          }
          if (wire) expect(refusalOf(host.machine.volatile(), "state")).toBeUndefined();
        }
      });

      it("malformed messages violate no property of the correct processes", () => {
        let struck = 0;
        for (let seed = 1; seed <= seeds || (struck <= liesMin && seed <= 10 * seeds); seed++) {
          const nonsense = withMalformedMessages(scenario, samples, 1 + Math.floor(seed / 4));
          const prepared = prepare(nonsense, model.network === "arbitrary" ? { forgery: 0.5 } : {}, model);
          const run = runOnce(prepared, { kind: "seed", seed, edits: [] }, { eventsMax: 20_000 });
          expect(run.violations).toEqual([]);
          struck += (run.struck.get("traitor arbitrary") ?? 0) + (run.struck.get("forgery") ?? 0);
        }
        expect(struck).toBeGreaterThan(liesMin);
      });
    });
  }
});
