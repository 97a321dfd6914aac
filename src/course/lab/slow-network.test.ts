import { describe, expect, it } from "vitest";
import { failuresIn } from "../../../test/support/outcomes.ts";
import { prepare, UsageError } from "../../tools/simulator/index.ts";
import { findScenario } from "./index.ts";

const slow = { delayMsMin: 300, delayMsMax: 400 };

/** Their properties state a time. With each, the longest delay that it accepts. */
const bounded = new Map([
  ["links/bandwidth", 10],
  ["fallacies/latency", 117],
  ["fallacies/bandwidth", 30],
  ["fallacies/topology", 20],
  ["sharding/throughput", 2.5],
]);

describe("with delays of 300 to 400 ms", () => {
  it.each([
    "links/session",
    "detectors/perfect",
    "election/bully",
    "mutex/fencing",
    "mutex/lamport",
    "membership/swim",
    "membership/group",
    "replication/chain",
    "consensus/flooding",
    "byzantine/oral-messages",
    "commit/paxos",
  ])("%s neither violates a property nor runs out of time", (id) => {
    expect(failuresIn(prepare(findScenario(id)!, slow), 2)).toEqual([]);
  });

  it.each([...bounded])("%s refuses them, and holds at its bound of %d ms", (id, boundMs) => {
    const scenario = findScenario(id)!;
    expect(() => prepare(scenario, slow)).toThrow(UsageError);
    expect(() => prepare(scenario, slow)).toThrow(`delayMsMax must be at most ${boundMs} in this scenario, not 400: `);
    expect(failuresIn(prepare(scenario, { delayMsMin: boundMs, delayMsMax: boundMs }), 2)).toEqual([]);
  });
});

it.each(["rpc/no-reply", "rpc/deadlines"])("%s holds with delays that are a large part of its deadline", (id) => {
  expect(failuresIn(prepare(findScenario(id)!, { delayMsMin: 30, delayMsMax: 40 }), 20)).toEqual([]);
});

describe("the liveness timeout", () => {
  const timeoutMsOf = (id: string, set = {}) => prepare(findScenario(id)!, set).setup.patienceMs!;

  it.each(["links/fifo", "membership/swim"])("of %s grows with the delays, and only once", (id) => {
    expect(timeoutMsOf(id, slow)).toBe(40 * timeoutMsOf(id));
  });

  it.each([10, 2])("stays as it is if the delays are at most %i ms", (delayMsMax) => {
    expect(timeoutMsOf("links/fifo", { delayMsMax })).toBe(timeoutMsOf("links/fifo"));
  });
});
