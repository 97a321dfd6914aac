import { expect, it } from "vitest";
import { calls, type Talk, talking } from "../../../../test/support/talk.ts";
import { type Module, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { invariant } from "../../checkers/properties/invariant.ts";
import { prepare, runCampaign } from "../../simulator/index.ts";
import { explore } from "../explore.ts";

type Starter = Module<{ provides: Talk; uses: Record<never, never>; state: { isReady: boolean } }>;

const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;

const silent = property<null>({
  id: "SILENT",
  kind: "safety",
  text: "Nothing is indicated.",
  init: () => null,
  on(_s, { kind }, report) {
    report.premise();
    if (kind === "indication") report.violated("it indicates");
  },
});
const ready = invariant<{ isReady: boolean }>("READY", "All are ready.", (all) => all.every((s) => s.isReady));

const fail = (): never => {
  throw new Error("no start");
};

it.each<[string, NonNullable<Starter["start"]>, AnyProperty, string]>([
  ["an exception", (_s, io) => void (io.self === 1 && fail()), silent, "process p1 throws: no start"],
  ["an event", (_s, io) => io.up.restarted(0), silent, "it indicates"],
  [
    "a state that the first step mends",
    (s, io) => Object.assign(s, { isReady: io.self === 1 }),
    ready,
    "All are ready.",
  ],
])("the explorer agrees with the simulator about a violation at the start: %s", (_, start, checked, clause) => {
  const mend = (s: object) => Object.assign(s, { isReady: true });
  const starter: Starter = {
    name: "starter",
    source: "a test",
    init: () => ({ isReady: true }),
    start,
    upon: { request: { tell: mend, write: mend, wait: mend } },
  };
  const prepared = prepare(talking(model, [calls(0, ["write", 1])], { stack: stack(starter, {}) }, [checked]));
  const searches = [runCampaign(prepared, { runs: 1 }), explore(prepared), explore(prepared, { reduction: true })];
  for (const { verdicts } of [...searches, explore(prepared, { goesOn: true })])
    expect(verdicts.find(({ verdict }) => verdict === "violated")?.clause).toContain(clause);
});
