import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import type { SystemModel } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { runCampaign } from "../campaign/campaign.ts";
import { prepare } from "../scenario/prepare.ts";
import { numbered } from "../scenario/scenario.ts";
import { runSaved, saveRun, writeSavedRun } from "./saved-run.ts";
import { StepError } from "./scripted-agenda.ts";

const fairLoss: SystemModel = { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" };

const aBeforeB = (isClaimed: boolean): AnyProperty =>
  property<{ heardA: boolean }>({
    id: "A-BEFORE-B",
    kind: "safety",
    text: "b is not heard before a.",
    init: () => ({ heardA: false }),
    on(s, { kind, name, args, event }, report) {
      if (kind !== "indication" || name !== "heard") return;
      if (args[1] === "a") s.heardA = true;
      if (args[1] !== "b") return;
      report.premise();
      if (isClaimed && !s.heardA) report.violated("b is heard before a", event);
    },
  });

/** Each of two processes sends `word`, "a" and "b" to the other. */
const talkers = (isClaimed: boolean, word: string) =>
  talking(
    fairLoss,
    [0, 1].map((node) => calls(node, ["tell", 1 - node, word], ["tell", 1 - node, "a"], ["tell", 1 - node, "b"])),
    {},
    [aBeforeB(isClaimed)],
  );

describe("a saved run", () => {
  const prepared = prepare(talkers(true, "x"));
  const { source } = runCampaign(prepared, { runs: 100 }).counterexamples.get("A-BEFORE-B")!;
  const saved = saveRun(prepared, source, "A-BEFORE-B");

  it("contains only the steps needed for the violation", () => {
    expect(saved.steps.map(({ step }) => step)).toEqual(["call", "receive"]);
    expect(saved.steps[1]).toMatchObject({ message: "b" });
  });

  it("reproduces the violation with a changed workload, and passes once the bug is fixed", () => {
    const text = writeSavedRun(saved);
    expect(runSaved(talkers(true, "another word"), text)).toMatchObject([{ clause: saved.clause }]);
    expect(runSaved(talkers(false, "x"), text)).toEqual([]);
  });

  it("a run saved in format 1 replays with the former process names", () => {
    const scenario = talkers(true, "x");
    const renamed = {
      ...scenario,
      setup: (...given: Parameters<typeof scenario.setup>) => {
        const setup = scenario.setup(...given);
        return { ...setup, processes: setup.processes.map((one, node) => ({ ...one, ...numbered(node) })) };
      },
    };
    const firstRelease = writeSavedRun({ ...saved, format: "quorate steps 1" })
      .replaceAll('"p1"', '"p2"')
      .replaceAll('"p0"', '"p1"');
    expect(runSaved(renamed, firstRelease)).toMatchObject([{ property: "A-BEFORE-B" }]);
    expect(() => runSaved(renamed, firstRelease.replace("steps 1", "steps 2"))).toThrow();
  });

  it("throws StepError for an impossible step, or skips it with `skips`", () => {
    const [call, receive] = saved.steps;
    const text = writeSavedRun({ ...saved, steps: [receive!, call!] });
    expect(() => runSaved(talkers(true, "x"), text)).toThrow(StepError);
    expect(() => runSaved(talkers(true, "x"), text)).toThrow(/step 1 of the saved run is no longer possible: receive/);
    expect(runSaved(talkers(true, "x"), text, { skips: true })).toEqual([]);
  });
});
