import { describe, expect, it } from "vitest";
import { conformance } from "../../../../test/conformance/suite.ts";
import { searchThatMustHold } from "../../../../test/support/must-hold.ts";
import { failuresIn } from "../../../../test/support/outcomes.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { prepare } from "../../../tools/simulator/index.ts";
import { commandLogs, replicatedLogScenario } from "./replicated-log.scenario.ts";

conformance([replicatedLogScenario], { seeds: runsOf(20, 1_000), elsewhere: ["Multi-Paxos"] });

describe.each(Object.keys(commandLogs))("the log %s", (protocol) => {
  it("passes the common suite", () => {
    const { verdicts } = searchThatMustHold(prepare(replicatedLogScenario, { protocol }), {
      runs: runsOf(15, 1_000),
      cover: "outside",
    });
    expect(verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual(
      [1, 2, 3, 4, 5].map((number) => `LOG${number} holds`),
    );
  });

  it("tolerates two failures among seven replicas", () => {
    const prepared = prepare(replicatedLogScenario, { protocol, n: 7, f: 2, commands: 1, loss: 0.03 });
    expect(failuresIn(prepared, runsOf(2, 100))).toEqual([]);
  });
});
