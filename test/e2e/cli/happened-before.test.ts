import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { causalHistoryScenario } from "../../../src/course/textbook/snapshots/causal-history.scenario.ts";
import { runStory } from "../../../src/tools/simulator/index.ts";
import { writeTrace } from "../../../src/tools/trace/index.ts";
import { shortJson } from "../../support/short-json.ts";
import { quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const { trace } = runStory(causalHistoryScenario, causalHistoryScenario.tellingRun!);
const file = join(folder, "figure.jsonl");
writeFileSync(file, writeTrace(trace));
const figure = {
  a: "A request local",
  b: "A sends",
  c: "B receives",
  d: "B sends",
  e: "C request local",
  f: "C receives",
};
const { a, b, c, e, f } = figure;
const ask = (...args: readonly string[]) => quorateHere(["happened-before", file, ...args]);

describe("quorate happened-before", () => {
  it("B8: orders exactly the pairs of the lecture's figure", async () => {
    const ordered: string[] = [];
    for (const [first, one] of Object.entries(figure))
      for (const [second, other] of Object.entries(figure))
        if ((await ask(one, other)).status === 0) ordered.push(first + second);
    expect(ordered.join(" ")).toBe("ab ac ad af bc bd bf cd cf df ef");
  });

  it("prints the causal chain between two events, in whichever order they are given", async () => {
    expect((await ask(a, f)).stdout).toMatch(/^Yes.*2 messages.*A +sends.*B +receives.*B +sends.*C +receives/s);
    expect((await ask(f, a)).stdout).toMatch(/^No, the reverse.*2 messages/);
    expect(JSON.parse((await ask(a, e, "--json")).stdout)).toMatchObject({ relation: "concurrent", chain: [] });
  });

  it("exits with 0 for a consistent cut and with 1 for an inconsistent one", async () => {
    expect(await ask("--cut", b, e)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/in transit.*sends "m1"/),
    });
    expect(await ask("--cut", a, c)).toMatchObject({ status: 1, stdout: expect.stringMatching(/outside.*sends "m1"/) });
  });

  it("prints the stored answer to each kind of question", async () => {
    const questions = [["--all"], [c], [a, f], [f, a], [a, e], [a, a], ["--cut", b, e], ["--cut", a, c]];
    let text = "";
    for (const args of questions) {
      const { status, stdout } = await ask(...args);
      const json = args[0] === "--all" ? "" : shortJson(JSON.parse((await ask(...args, "--json")).stdout));
      text += `$ ${args.join(", ")} (exit ${status})\n${stdout}${json.replace(/ ?\{id:/g, "\n  {id:")}\n\n`;
    }
    await expect(text).toMatchFileSnapshot("golden/happened-before.golden.txt");
  });

  it("exits with 2 if deliveries are not linked to their sends", async () => {
    const unlinked = join(folder, "unlinked.jsonl");
    const events = trace.events.map((event) => (event.kind === "deliver" ? { ...event, cause: undefined } : event));
    writeFileSync(unlinked, writeTrace({ ...trace, events }));
    expect((await quorateHere(["happened-before", unlinked, a, f])).status).toBe(2);
    expect((await quorateHere(["happened-before", unlinked, "--cut", a, c])).status).toBe(2);
  });

  it.each([
    [["3"], "row numbers"],
    [["e999"], "no event"],
    [["sends"], "fits 2 events"],
    [[a, b, c], "at most two"],
    [["--cut", a, b], "one event of each"],
  ])("refuses %j", async (args, cause) => {
    expect(await ask(...args)).toMatchObject({ status: 64, stderr: expect.stringContaining(cause) });
  });
});
