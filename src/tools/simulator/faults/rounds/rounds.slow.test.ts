import { describe, expect, it } from "vitest";
import { zyzzyva } from "../../../../../test/attacks/protocols/zyzzyva.ts";
import type { SystemModel } from "../../../../model/index.ts";
import { runCampaign } from "../../campaign/campaign.ts";
import { runOnce } from "../../engine/run.ts";
import { byRoundSource, searchedSource } from "../../harsh/harsh-source.ts";
import { type Prepared, prepare } from "../../scenario/prepare.ts";
import type { Setup } from "../../scenario/scenario.ts";
import { setupErrors } from "../../scenario/validate-setup.ts";
import { phaseOf, roundNameOf } from "./message-round.ts";
import { faultyRound } from "./round-runs.ts";

const signed = (body: unknown): object => ({ signer: 0, body, proof: new Uint8Array([1]) });

/** The repaired Zyzzyva without its own declaration. */
const preparedWith = (change: Partial<Setup>, model: Partial<SystemModel> = {}): Prepared => {
  const prepared = prepare(zyzzyva, { repaired: true }, model);
  const { roundOf: _declared, ...setup } = prepared.setup;
  return { ...prepared, setup: { ...setup, ...change } };
};

describe("the round of a message", () => {
  it.each([
    ["at the top", { kind: "commit", view: 0 }, "view 0"],
    ["in a signed part", { kind: "vote", vote: signed({ view: 3 }) }, "view 3"],
    ["below an older certificate", { justify: { view: 3 }, block: signed({ header: { view: 4n } }) }, "view 4"],
    ["only in a list", { kind: "certificate", votes: [signed({ view: 2 })] }, "view 2"],
    ["absent", { kind: "request", view: "2" }, undefined],
  ])("is found by its field if that is %s", (_where, body, name) => {
    expect(roundNameOf(body, "view")).toBe(name);
  });

  it("is computed by a function, inside any envelopes, which may throw on a lie", () => {
    const roundOf = (message: { at: { height: number; round: number } }) => [message.at.height, message.at.round];
    const message = { kind: "prevote", at: { height: 2, round: 0 } };
    expect(roundNameOf({ kind: "data", sequence: 7, message }, roundOf)).toBe("round 2.0");
    expect(roundNameOf(null, roundOf)).toBeUndefined();
    const ofSigned = ({ body }: { body: typeof message }) => body.at.round;
    expect(roundNameOf({ kind: "data", message: signed(message) }, ofSigned)).toBe("round 0");
  });

  it("has a phase that depends on a signed tag, but not on the presence of a certificate", () => {
    const phase = (body: object) => phaseOf({ channel: 0, body: { kind: "vote", vote: signed(body) } });
    expect(phase({ phase: "prepare", lock: null })).toBe(phase({ phase: "prepare", lock: { view: 1 } }));
    expect(phase({ phase: "prepare", lock: null })).not.toBe(phase({ phase: "commit", lock: null }));
  });

  it("must be declared by a name, a function or null", () => {
    expect(setupErrors(preparedWith({ roundOf: 3 as never }).setup)).toEqual([expect.stringContaining("`roundOf`")]);
  });
});

describe("faults per round", () => {
  const struckIn = (prepared: Prepared): ReadonlySet<string> =>
    new Set(Array.from({ length: 20 }, (_, seed) => [...runOnce(prepared, byRoundSource(seed)).struck.keys()]).flat());

  it("leave the run of every seed as it is", () => {
    const hashes = (prepared: Prepared) => [
      ...[1, 2, 3, 104].map((seed) => runOnce(prepared, searchedSource(seed)).hash),
      runCampaign(prepared, { seed: 100, runs: 10 }).hash,
    ];
    expect(hashes(preparedWith({ roundOf: "view" }))).toEqual(hashes(preparedWith({})));
  });

  it("withhold and delay messages only if the model and the budget allow it", () => {
    const obstacles = (prepared: Prepared) => ["withheld", "late message"].filter((one) => struckIn(prepared).has(one));
    expect(obstacles(preparedWith({ roundOf: "view" }))).toHaveLength(2);
    expect(obstacles(preparedWith({ roundOf: "view" }, { timing: "synchronous" }))).toEqual([]);
    expect(obstacles(preparedWith({ roundOf: "view", faults: { partitions: 0 } }))).toEqual([]);
  });

  it("lose no message in a reliable network", () => {
    const struck = struckIn(preparedWith({ roundOf: "view" }, { network: "reliable" }));
    expect([struck.has(faultyRound), struck.has("withheld"), struck.has("cut off")]).toEqual([true, true, false]);
  });

  it.each([
    ["no declaration", {}, 12, /^faults per round.*roundOf: "view".*roundOf: null/],
    ["a misspelt field", { roundOf: "veiw" }, 8, /no message has a number in a field "veiw"/],
    ["a short search", { roundOf: "view" }, 8, /need more runs$/],
    ["a function that finds nothing", { roundOf: () => undefined }, 8, /roundOf returned no number/],
    ["a protocol without rounds", { roundOf: null }, 12, /^$/],
  ])("are named in a verdict that still holds, or not, for %s", (_case, change, runs, note) => {
    const [verdict] = runCampaign(preparedWith(change), { runs }).verdicts;
    expect(verdict!.verdict).toBe("holds");
    expect(verdict!.notTried ?? "").toMatch(note);
  });
});
