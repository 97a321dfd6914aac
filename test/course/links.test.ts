import { describe, expect, it } from "vitest";
import { partialFailureScenario } from "../../src/course/textbook/models/roll-call.scenario.ts";
import { prepare, runCampaign, runOnce } from "../../src/tools/simulator/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";

const tablesOf = async <Cell = number>(...args: readonly string[]): Promise<readonly { readonly rows: Cell[][] }[]> =>
  JSON.parse((await quorateHere(["measure", ...args, "--json"])).stdout).tables;

describe("measurements of links", () => {
  it("throughput doubles with the window until the link is full", async () => {
    const { rows } = (await tablesOf("throughput"))[0]!;
    for (const [, formula, measured] of rows) expect(measured! / formula!).toBeCloseTo(1, 2);
    expect(rows.map(([, formula]) => formula)).toEqual([22, 43, 87, 173, 347, 694, 1_250, 1_250]);
  });

  it("the measured message loss matches the formula for its number of packets", async () => {
    const { rows } = (await tablesOf("packets", "--set", "runs=200"))[0]!;
    for (const [, formula, measured] of rows) expect(measured).toBeCloseTo(formula!, 1);
  });

  it("a leader in Frankfurt has a latency of 65.5 ms, the round trip to its nearest majority", async () => {
    expect((await tablesOf("regions"))[0]!.rows[0]).toEqual(["Frankfurt", 0.5, 11.5, 65.5, 93.5, 165.5, 65.5]);
  });

  it("three runs without a reply look the same to the client, although one of them executes the call", async () => {
    const [client, server] = await tablesOf<string>("no-reply");
    for (const run of [1, 2, 3])
      expect(client!.rows.map((row) => row[run])).toEqual(["calls like()", "sends call", "sends call", "call failed"]);
    expect(server!.rows.map((row) => row.slice(1))).toContainEqual(["-", "-", "call executed"]);
  });
});

it("B36: with the counts-old-pongs bug, a duplicate pong is taken as the answer to the next ping", () => {
  const rules = { bug: "counts-old-pongs" };
  const prepared = prepare(
    partialFailureScenario,
    { n: 2, f: 0, loss: 0, duplication: 0.5 },
    { network: "fair-loss", timing: "synchronous" },
    { rules },
  );
  const { source } = runCampaign(prepared, { runs: 50, first: "ROLL2" }).counterexamples.get("ROLL2")!;
  const { events } = runOnce(prepared, source, { trace: true }).trace!;
  expect(events.filter(({ kind }) => kind === "deliver").map(({ data }) => data)).toEqual(
    ["ping", "pong", "pong"].map((kind) => ({ kind, round: 1 })),
  );
});
