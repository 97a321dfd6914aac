import { describe, expect, it } from "vitest";
import { quorateHere } from "./command.ts";

const rowsOf = async (...args: readonly string[]): Promise<readonly (readonly number[])[]> =>
  JSON.parse((await quorateHere(["measure", ...args, "--json"])).stdout).tables[0].rows;

describe("quorate measure", () => {
  it.each([
    ["gossip", 0.94],
    ["rumour-mongering", 0.797],
  ])("B42: %s among 1,000 processes follows the formula round by round", async (name, reached) => {
    const rows = await rowsOf(name, "--set", "runs=20");
    for (const [, formula, measured] of rows) expect(Math.abs(measured! - formula!)).toBeLessThan(0.03);
    expect(Math.abs(rows.at(-1)![2]! - reached)).toBeLessThan(0.02);
  });

  it("finds that each labelled messenger halves the risk if half are caught", async () => {
    const rows = await rowsOf("two-generals", "--set", "loss=0.5", "--set", "messengers=3");
    expect(rows.map((row) => row[4])).toEqual([0.5, 0.25, 0.125]);
  });

  it("plots a probability beside its label", async () => {
    const { stdout } = await quorateHere(["measure", "two-generals", "--set", "loss=0.1", "--set", "messengers=5"]);
    expect(stdout).toMatch(/^ +0\.0100 . {9}\*/m);
  });

  it.each([
    "measure",
    "measure last-messenger",
    "measure two-generals --set loss=0 --set messengers=1",
    "measure two-generals --set loss=1 --set messengers=3",
    "measure gossip --set n=2 --set runs=1",
    "measure gossip --set fanOut=1 --set runs=3",
    "measure gossip-residue --set n=20 --set runs=2",
  ])("%s prints numbers within 80 columns", async (command) => {
    const { stdout, status } = await quorateHere(command.split(" "));
    expect(status).toBe(0);
    expect(stdout).not.toMatch(/NaN|Infinity|undefined|.{81}/);
  });

  it.each([
    ["gosip", "Did you mean gossip?"],
    ["gossip --set k=2", "it has n, runs, fanOut"],
    ["gossip --set n=1", "from 2 to"],
    ["gossip --set n=100000", "add --set runs=100."],
  ])("refuses %s", async (command, remedy) => {
    expect(await quorateHere(["measure", ...command.split(" ")])).toMatchObject({
      status: 64,
      stderr: expect.stringContaining(remedy),
    });
  });
});
