import { expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../test/support/scale.ts";
import { type Choices, type Links, type Module, network, seeded, stack, type TraceEvent } from "../../model/index.ts";
import { invariant } from "../checkers/index.ts";
import { prepare, runCampaign, scenario } from "../simulator/index.ts";
import type { SavedStep } from "../simulator/replay/saved-step.ts";
import { runSteps } from "../simulator/replay/scripted-run.ts";
import { explore } from "./explore.ts";

const names = ["a", "b", "c"];

interface State {
  value: number;
}

/** A process whose reaction to a boot, a request, a message or its timer is drawn. `left` makes every run end. */
const drawnModule = (
  draws: Choices,
): Module<{
  provides: { requests: { readonly poke: () => void }; indications: Record<never, never> };
  uses: { links: Links<number> };
  state: State;
  timers: { later: [] };
}> => {
  const react = (
    event: string,
    s: State,
    io: Parameters<NonNullable<ReturnType<typeof drawnModule>["start"]>>[1],
    left: number,
  ) => {
    const draw = (what: string, below: number) => draws.below(`${event} ${what}`, io.self, s.value, below);
    const next = draw("next", 3);
    const to = draw("to", 5);
    if (left > 0 && to < names.length) io.links.send(to, left - 1);
    if (left > 1 && draw("timer", 3) === 0) io.timers.later.set(10);
    s.value = next;
  };
  return {
    name: "drawn",
    source: "a table drawn from a seed",
    init: () => ({ value: 0 }),
    start: (s, io) => (draws.below("starts", io.self, 0, 4) === 0 ? react("start", s, io, 1) : undefined),
    upon: {
      request: { poke: (s, io) => react("poke", s, io, 2) },
      links: { deliver: (s, io, _from, left) => react("deliver", s, io, left) },
      timer: { later: (s, io) => react("timer", s, io, 0) },
    },
  };
};

/** Forbids one combination of values, in which a process may also be down or not matter. */
const drawnInvariant = (draws: Choices) => {
  const forbidden = names.map((_, node) => [0, 1, 2, "down", "any"][draws.below("forbidden", node, 0, 5)]);
  return invariant<State>("I", "What the seed forbids does not happen.", (all, up) =>
    forbidden.some((value, node) => value !== "any" && value !== (all[up.indexOf(node)]?.value ?? "down")),
  );
};

const generated = (seed: number) =>
  prepare(
    scenario({
      id: "test/generated",
      title: "A generated protocol",
      model: { network: "reliable", nodes: seed % 2 === 0 ? "crash-stop" : "crash-recovery", timing: "asynchronous" },
      parameters: {},
      setup: () => ({
        processes: names.map((name) => ({ name, stack: stack(drawnModule(seeded(seed)), { links: network() }) })),
        workload: () => [0, 1].map((node) => ({ node, calls: [{ request: "poke", args: [] }] })),
        f: 1,
        faults: { crashes: 1 },
        dials: { knobs: "as set" },
        properties: [drawnInvariant(seeded(seed))],
      }),
    }),
  );

const stepOf = ({ kind, node = 0, peer = 0, name = "", data }: TraceEvent, at: number): readonly SavedStep[] => {
  const ms = at + 1;
  const process = names[node]!;
  if (kind === "call") return [{ ms, step: "call", process, request: name, args: [] }];
  if (kind === "deliver") return [{ ms, step: "receive", process, from: names[peer]!, message: data }];
  if (kind === "timer") return [{ ms, step: "timer", process, timer: "later", args: [] }];
  if (kind === "crash") return [{ ms, step: "fault", fault: { kind: "crash", at: ms, node, recoverAt: ms + 1 } }];
  return kind === "recover" ? [{ ms, step: "recover", process }] : [];
};

const explored = fixedAndFreshSeeds(80, 0).map((seed) => {
  const prepared = generated(seed);
  const { counterexamples, complete } = explore(prepared, { crashesMax: 1, timers: "free" });
  return { seed, prepared, complete, found: counterexamples.get("I") };
});

it("random runs keep each invariant of a generated protocol that the explorer proves", () => {
  const proved = explored.filter(({ found }) => found === undefined);
  expect(proved).not.toEqual([]);
  for (const { seed, prepared, complete } of proved) {
    const [byRuns] = runCampaign(prepared, { runs: 10, shrinkRunsMax: 0 }).verdicts;
    expect([seed, complete, byRuns!.verdict === "violated"]).toEqual([seed, true, false]);
  }
});

it("the simulator confirms each counterexample of the explorer", () => {
  const lastSteps = new Set<string>();
  for (const { seed, prepared, found } of explored) {
    if (found === undefined) continue;
    const steps = found.trace.events.flatMap(stepOf);
    const { violations } = runSteps(prepared, { steps, decisions: [] }, false).result;
    expect([seed, violations.map(({ property }) => property)]).toEqual([seed, ["I"]]);
    lastSteps.add(steps.at(-1)?.step ?? "boot");
  }
  expect([...lastSteps]).toEqual(expect.arrayContaining(["boot", "call", "fault", "receive", "timer"]));
});
