import { describe, expect, it } from "vitest";
import { flpScenario } from "../../../course/textbook/consensus/paxos/flp.scenario.ts";
import { prepare } from "../../simulator/index.ts";
import { keepUndecided } from "./undecided.ts";

describe("an adversary that orders the events", () => {
  it.each(["timing", "detector", "coin"])(
    "the adversary cannot prevent a decision if the protocol escapes FLP by: %s",
    (wayOut) => {
      const { fairness, decisions, bivalentFor } = keepUndecided(prepare(flpScenario, { wayOut }));
      expect(fairness).toBeNull();
      expect(bivalentFor).toBeGreaterThan(10);
      expect(new Set(decisions).size).toBe(1);
      expect(decisions).not.toContain(null);
    },
  );
});
