import { describe, expect, it } from "vitest";
import { type Talk, talking } from "../../../../../test/support/talk.ts";
import { findScenario } from "../../../../course/lab/index.ts";
import { type Links, type Module, network, type Signed, type SystemModel, stack } from "../../../../model/index.ts";
import { property } from "../../../checkers/index.ts";
import { runCampaign } from "../../campaign/campaign.ts";
import { runOnce } from "../../engine/run.ts";
import { runSaved, saveRun, writeSavedRun } from "../../replay/saved-run.ts";
import { prepare } from "../../scenario/prepare.ts";
import type { Setup } from "../../scenario/scenario.ts";
import type { Behaviour } from "../fault.ts";

const model: SystemModel = { network: "reliable", nodes: "byzantine", timing: "asynchronous" };
const nodes = [0, 1, 2, 3];
const scripts = nodes.map((node) => ({ node, calls: [{ request: "tell", args: [0, `m${node}`] }] }));
const runsOf = (prepared: ReturnType<typeof prepare>, count: number) =>
  Array.from({ length: count }, (_, seed) =>
    runOnce(prepared, { kind: "seed", seed, edits: [] }, { cover: "outside" }),
  );

/** A broadcast that believes any signed text, and answers every message. Its timer and its disk run in twins too. */
const credulous = (): Module<{
  provides: Talk;
  uses: { links: Links<Signed<string> | "thanks"> };
  state: object;
  disk: { text: string };
  timers: { send: [] };
}> => ({
  name: "credulous",
  source: "a test",
  disk: { text: "" },
  init: () => ({}),
  upon: {
    request: {
      tell(_s, io, _to, text) {
        io.disk.text.set(text);
        io.timers.send.set(5);
      },
      write: () => undefined,
      wait: () => undefined,
    },
    links: {
      deliver(_s, io, from, m) {
        if (typeof m === "object" && io.verify(m) && m.signer === from) io.up.heard(from, m.body);
        if (m !== "thanks") io.links.send(from, "thanks");
      },
    },
    timer: {
      send(_s, io) {
        for (const node of io.nodes) io.links.send(node, io.sign(io.disk.text.value));
      },
    },
  },
});

const consistency = property<Map<unknown, unknown>>({
  id: "SAME",
  kind: "safety",
  text: "All processes hear the same text from a sender.",
  init: () => new Map(),
  on(heard, { kind, name, args: [from, text], event }, report) {
    if (kind !== "indication" || name !== "heard") return;
    report.premise();
    if (heard.has(from) && heard.get(from) !== text) report.violated("two texts", event);
    heard.set(from, text);
  },
});

const broadcast = (more: Partial<Setup>, claimed = model) =>
  talking(claimed, scripts, { n: 4, stack: stack(credulous(), { links: network() }), ...more }, [consistency]);
const traitorsIn = ({ plan }: ReturnType<typeof runOnce>) => plan.filter((fault) => fault.kind === "byzantine");

describe("a protocol without hints", () => {
  it("gets both kinds of traitor by default, at every process", () => {
    const traitors = runsOf(prepare(broadcast({ f: 1 })), 80).flatMap(traitorsIn);
    expect(new Set(traitors.map(({ node, behaviour }) => `${node} ${behaviour}`))).toEqual(
      new Set(nodes.flatMap((node) => [`${node} fabricate`, `${node} twins`])),
    );
  });

  it.each<Behaviour>(["fabricate", "twins"])(
    "is broken by %s in a short run that can be saved as steps",
    (behaviour) => {
      const scenario = broadcast({ f: 1, faults: { behaviours: [behaviour] } });
      const prepared = prepare(scenario);
      const { source, events } = runCampaign(prepared, { runs: 50 }).counterexamples.get("SAME")!;
      expect(events).toBeLessThanOrEqual(8);
      expect(runSaved(scenario, writeSavedRun(saveRun(prepared, source, "SAME")))).toMatchObject([
        { property: "SAME" },
      ]);
    },
  );

  it.each<Behaviour>(["fabricate", "arbitrary"])("comes to rest although it answers every lie of %s", (behaviour) => {
    const prepared = prepare(broadcast({ f: 1, properties: [], faults: { behaviours: [behaviour] } }));
    for (const { deliveries } of runsOf(prepared, 20)) expect(deliveries).toBeLessThan(1_200);
  });
});

describe("the number of traitors", () => {
  const mostIn = (prepared: ReturnType<typeof prepare>): number =>
    Math.max(...runsOf(prepared, 10).map((run) => traitorsIn(run).length));

  it("is 0 if a Byzantine scenario has f = 0", () => {
    expect(mostIn(prepare(broadcast({ f: 0 })))).toBe(0);
  });

  it("is 1 if a scenario declares no f", () => {
    expect(mostIn(prepare(broadcast({})))).toBe(1);
  });

  it("is 1 if a scenario that tolerates no crash runs with Byzantine nodes", () => {
    expect(mostIn(prepare(broadcast({ f: 0 }, { ...model, nodes: "crash-stop" }), {}, model))).toBe(1);
  });
});

it.each([true, false])("correct processes recover beside a traitor only with `restarts` (%s)", (restarts) => {
  const runs = runsOf(prepare(broadcast({ f: 1, properties: [], faults: { restarts } })), 20);
  expect(runs.some((run) => traitorsIn(run).length > 0 && run.struck.has("recovery"))).toBe(restarts);
  expect(runs.every(({ judged }) => judged)).toBe(true);
});

it("with f = 0, a verdict of holds says that no traitor ran", () => {
  const notTriedWith = (f: number) =>
    runCampaign(prepare(findScenario("byzantine/reliable-broadcast")!, { f }), { runs: 20 })
      .verdicts.filter(({ verdict }) => verdict === "holds")
      .map(({ notTried = "" }) => notTried.includes("ran no traitor"));
  expect(new Set(notTriedWith(0))).toEqual(new Set([true]));
  expect(new Set(notTriedWith(1))).toEqual(new Set([false]));
});

it.each([true, false])("traitors can sign as an identity that is no process only with `outsider` (%s)", (outsider) => {
  const module = credulous();
  const deliver: typeof module.upon.links.deliver = (_s, io, from, m) => {
    if (typeof m === "object" && io.verify(m) && m.signer === nodes.length) io.up.heard(from, m.body);
  };
  const watchful: typeof module = { ...module, upon: { ...module.upon, links: { deliver } } };
  const setup = {
    n: 4,
    f: 1,
    stack: stack(watchful, { links: network() }),
    faults: { outsider, behaviours: ["fabricate" as const] },
  };
  const [verdict] = runCampaign(prepare(talking(model, scripts, setup, [consistency])), {
    runs: 30,
    shrinkRunsMax: 0,
  }).verdicts;
  expect(verdict!.exercised > 0).toBe(outsider);
});
