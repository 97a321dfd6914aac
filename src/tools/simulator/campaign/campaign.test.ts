import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import { type Links, type Module, network, type Port, type SystemModel, stack } from "../../../model/index.ts";
import { type AnyProperty, property, TooHardError } from "../../checkers/index.ts";
import { runOnce } from "../engine/run.ts";
import { parseReplay, replayString } from "../replay/replay-string.ts";
import { prepare } from "../scenario/prepare.ts";
import { UsageError } from "../scenario/usage-error.ts";
import { runCampaign, runCampaignUntil } from "./campaign.ts";

const fairLoss: SystemModel = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" };

/** Claims that "b" is never delivered before "a", which a fair-loss network easily violates. */
const aBeforeB: AnyProperty = property<{ heardA: boolean }>({
  id: "A-BEFORE-B",
  kind: "safety",
  text: "b is not heard before a.",
  init: () => ({ heardA: false }),
  on(s, { kind, name, args, event }, report) {
    if (kind !== "indication" || name !== "heard") return;
    if (args[1] === "a") s.heardA = true;
    if (args[1] !== "b") return;
    report.premise();
    if (!s.heardA) report.violated("b is heard before a", event);
  },
});

/** A property whose premise never occurs. */
const neverExercised: AnyProperty = property<object>({
  id: "NEVER-ASKED",
  kind: "safety",
  text: "z is never heard twice.",
  init: () => ({}),
});

const noisy = talking(
  fairLoss,
  [0, 1, 2].map((node) =>
    calls(
      node,
      ["tell", (node + 1) % 3, "x"],
      ["tell", (node + 1) % 3, "a"],
      ["tell", (node + 1) % 3, "y"],
      ["tell", (node + 1) % 3, "b"],
    ),
  ),
  { n: 3, f: 1 },
  [aBeforeB, neverExercised],
);

describe("shrinking in a campaign", () => {
  it("sends the verdicts before it starts, and again with each better counterexample", () => {
    const interim: (typeof result.verdicts)[] = [];
    const result: ReturnType<typeof runCampaign> = runCampaignUntil(
      prepare(noisy),
      { runs: 50 },
      undefined,
      ({ verdicts }) => interim.push(verdicts),
    );
    const [unshrunk, other] = interim[0]!;
    expect([unshrunk!.clause, unshrunk!.strength]).toEqual(["b is heard before a", { by: "counterexample" }]);
    expect(other).toEqual(result.verdicts[1]);
    expect(interim.at(-1)).toEqual(result.verdicts);
  });

  it("takes safety before liveness, although liveness is violated first", () => {
    const never = property<object>({
      id: "NEVER",
      kind: "liveness",
      text: "It ends.",
      init: () => ({}),
      on: (_s, _event, report) => report.premise(),
      pending: () => "it goes on",
    });
    const both = talking(fairLoss, [calls(0, ["tell", 1, "a"], ["tell", 1, "b"])], { n: 2, f: 0 }, [never, aBeforeB]);
    const shrunk = new Set<string>();
    const { counterexamples } = runCampaign(prepare(both), { runs: 100, shrinkProgress: (id) => shrunk.add(id) });
    expect([...counterexamples.keys()]).toEqual(["NEVER", "A-BEFORE-B"]);
    expect([...shrunk]).toEqual(["A-BEFORE-B", "NEVER"]);
  });
});

describe("a campaign", () => {
  const result = runCampaign(prepare(noisy), { runs: 200 });
  const [broken, unexercised] = result.verdicts;

  it("finds a violation and shrinks it to at most three events", () => {
    expect(broken).toMatchObject({
      property: "A-BEFORE-B",
      verdict: "violated",
      strength: { by: "counterexample" },
      clause: "b is heard before a",
    });
    expect(broken!.strength.events).toBeLessThanOrEqual(3);
  });

  it("reports unknown for a property whose premise never occurred", () => {
    expect(unexercised).toMatchObject({ property: "NEVER-ASKED", verdict: "unknown", exercised: 0 });
  });

  it("reports unknown for a property whose check gave up", () => {
    const hard: AnyProperty = property<object>({
      ...neverExercised,
      init: () => ({}),
      on: (_s, _event, report) => report.premise(),
      end: () => {
        throw new TooHardError("too many operations at a time");
      },
    });
    const { verdicts } = runCampaign(prepare(talking(fairLoss, [calls(0, ["tell", 0, "a"])], {}, [hard])), { runs: 3 });
    expect(verdicts).toMatchObject([
      { verdict: "unknown", clause: "too hard to decide: too many operations at a time" },
    ]);
  });

  it("returns a short replay string that reproduces the counterexample", () => {
    expect(broken!.replay!.length).toBeLessThan(300);
    const { source, property: id } = parseReplay(broken!.replay!);
    const again = runOnce(prepare(noisy), source);
    expect(id).toBe("A-BEFORE-B");
    expect(again.violations.map(({ clause }) => clause)).toEqual(["b is heard before a"]);
    expect(again.hash).toBe(result.counterexamples.get("A-BEFORE-B")!.result.hash);
  });

  it("counts the injected faults", () => {
    for (const fault of ["loss", "duplicate", "crash"]) expect(result.struck.get(fault), fault).toBeGreaterThan(0);
  });

  it("hashes all runs in seed order", () => {
    const short = runCampaign(prepare(noisy), { runs: 5, shrinkRunsMax: 0 });
    expect(runCampaign(prepare(noisy), { runs: 5, shrinkRunsMax: 0 }).hash).toBe(short.hash);
    expect(runCampaign(prepare(noisy), { runs: 5, seed: 2, shrinkRunsMax: 0 }).hash).not.toBe(short.hash);
    expect(runCampaign(prepare(noisy), { runs: 1, shrinkRunsMax: 0 }).hash).toBe(
      runOnce(prepare(noisy), { kind: "seed", seed: 1, edits: [] }, { stopAtViolation: false }).hash,
    );
  });

  it("stops early when `expired` returns true, and still gives verdicts", () => {
    let asked = 0;
    const { runs, verdicts } = runCampaign(prepare(noisy), {
      runs: 1_000,
      expired: () => ++asked > 10,
      shrinkRunsMax: 0,
    });
    expect(runs).toBeLessThan(20);
    expect(verdicts.length).toBe(2);
  });
});

describe("an exhaustive campaign", () => {
  const pair = talking({ ...fairLoss, network: "reliable" }, [calls(0, ["tell", 1, "a"], ["tell", 1, "b"])], {}, [
    aBeforeB,
  ]);

  it("an exhaustive campaign is complete if it tried every schedule, and incomplete if it stopped at a violation", () => {
    const exactly = talking({ ...fairLoss, network: "reliable" }, [calls(0, ["tell", 1, "b"])], {}, [aBeforeB]);
    const { complete, runs, verdicts } = runCampaign(prepare(exactly), { exhaustive: true, crashesMax: 0 });
    expect([complete, runs]).toEqual([false, 1]);
    expect(verdicts[0]?.verdict).toBe("violated");
    const safe = talking(
      { ...fairLoss, network: "reliable" },
      [calls(0, ["tell", 1, "a"]), calls(1, ["tell", 0, "x"])],
      {},
      [neverExercised],
    );
    expect(runCampaign(prepare(safe), { exhaustive: true, crashesMax: 0 })).toMatchObject({ complete: true });
  });

  it("finds a reordering, and its replay string reproduces it", () => {
    const { verdicts } = runCampaign(prepare(pair), { exhaustive: true, crashesMax: 0 });
    expect(verdicts[0]).toMatchObject({ verdict: "violated", strength: { events: 3 } });
    expect(runOnce(prepare(pair), parseReplay(verdicts[0]!.replay!).source).violations.length).toBe(1);
  });
});

interface Poke extends Port {
  readonly requests: { readonly poke: () => void };
  readonly indications: Record<never, never>;
}

const poking = (poke: (io: { poke(): void }) => void) => {
  const module = (): Module<{ provides: Poke; uses: { links: Links<string> }; state: object }> => ({
    name: "poking",
    source: "a test",
    init: () => ({}),
    upon: {
      request: { poke: (_s, io) => poke({ poke: () => io.links.send(0, "again") }) },
      links: { deliver: (_s, io) => io.links.send(0, "again") },
    },
  });
  return talking(
    { ...fairLoss, network: "reliable" },
    [calls(0, ["poke"])],
    { n: 1, stack: stack(module(), { links: network() }) },
    [neverExercised],
  );
};

describe("a faulty protocol", () => {
  it("a handler that throws gives a violated verdict with the error message", () => {
    const throwing = poking(() => {
      throw new Error("no such ballot");
    });
    const { verdicts } = runCampaign(prepare(throwing), { runs: 3 });
    expect(verdicts.find(({ property: id }) => id === "protocol")).toMatchObject({
      verdict: "violated",
      clause: "process p0 throws: no such ballot",
    });
  });

  it("a protocol that never terminates is stopped by the event budget", () => {
    const result = runOnce(
      prepare(poking((io) => io.poke())),
      { kind: "seed", seed: 1, edits: [] },
      { eventsMax: 500 },
    );
    expect(result.ended).toBe("budget");
  });
});

describe("invalid input", () => {
  it.each([
    [() => prepare(noisy, { nonsense: 1 }), /has no parameter "nonsense"; it has .*loss/],
    [() => prepare(noisy, { loss: 2 }), /loss must be from 0 to 1, not 2/],
    [() => prepare(noisy, { loss: "much" }), /loss must be a number, not "much"/],
    [() => prepare(noisy, { delayMsMin: 5, delayMsMax: 1 }), /delayMsMin \(5\) is above delayMsMax \(1\)/],
    [
      () => prepare(noisy, {}, { timing: "sometimes" as never }),
      /timing must be one of synchronous, .*not "sometimes"/,
    ],
    [() => parseReplay("hello"), /starts with "q1:"/],
    [() => parseReplay("q1:AAAA"), /damaged or truncated/],
    [() => parseReplay("q1:A*"), /but found "\*"/],
  ])("invalid input throws UsageError with an explanation (%#)", (use, message) => {
    expect(use).toThrow(UsageError);
    expect(use).toThrow(message);
  });

  it("a replay string truncated at any position throws UsageError", () => {
    const whole = replayString({
      scenario: "a/b",
      code: "c",
      model: fairLoss,
      parameters: { n: 3 },
      source: { kind: "seed", seed: 9, edits: [{ name: "delay", which: 1, count: 2, value: 3 }] },
    });
    expect(parseReplay(whole).source).toEqual({
      kind: "seed",
      seed: 9,
      edits: [{ name: "delay", which: 1, count: 2, value: 3 }],
    });
    for (let length = 3; length < whole.length; length++)
      expect(() => parseReplay(whole.slice(0, length))).toThrow(UsageError);
  });
});
