import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { coursePage } from "../../scripts/docs/course-page.ts";
import { bugsOf } from "../../src/lab/catalog/bugs.ts";
import { course } from "../../src/lab/course/index.ts";
import { findScenario } from "../../src/lab/index.ts";
import { prepare, runOnce } from "../../src/simulate/index.ts";
import { quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { readCommand } from "../support/read-command.ts";
import { isCampaign } from "../support/scale.ts";

const page = readFileSync(new URL("../../docs/guides/course.md", import.meta.url), "utf8");
const commands = [...page.matchAll(/`npx quorate (\w+ [^`]+|models)`/g)].map(([, command]) => command!);

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const event = (type: string, f: string, value: unknown): string =>
  `${JSON.stringify({ process: 1, type, f, value })}\n`;
const registerFile = join(folder, "register.jsonl");
writeFileSync(registerFile, event("invoke", "write", 1) + event("ok", "write", 1));
const transactionsFile = join(folder, "transactions.jsonl");
const append = [["append", "x", 1]];
writeFileSync(transactionsFile, event("invoke", "txn", append) + event("ok", "txn", append));

/** Runs what the command asks for once, without shrinking a violation. */
const runOnceAsAsked = (command: string): void => {
  const { words, model, parameters, bug } = readCommand(command);
  const scenario = findScenario(words[1]!);
  if (scenario === undefined) throw new Error(`there is no scenario ${words[1]}`);
  const known = bugsOf(scenario).find(({ name }) => name === bug);
  if (bug !== undefined && known === undefined) throw new Error(`${words[1]} has no known bug ${bug}`);
  const prepared = prepare(
    scenario,
    { ...known?.parameters, ...parameters },
    { ...known?.model, ...model },
    { rules: known?.rules ?? {} },
  );
  const options = new Set(["--set", "--bug", "--network", "--nodes", "--timing", "--seed", "--runs"]);
  expect(words.filter((word) => word.startsWith("--") && !options.has(word))).toEqual([]);
  expect(runOnce(prepared, { kind: "seed", seed: 1, edits: [] }).hash).not.toBe("");
};

/** With a file of its own, or without any time. */
const runQuickly = async (command: string): Promise<void> => {
  const file = command.includes("serializable") ? transactionsFile : registerFile;
  const words = readCommand(command).words.map((word) => (word === "FILE" ? file : word));
  const limits = words[0] === "matrix" ? ["--seconds", "0.001", "--no-cache"] : [];
  // The hexagon is only a picture.
  const format = words.includes("--hexagon") ? [] : ["--json"];
  const { status, stderr } = await quorateHere([...words, ...limits, ...format]);
  expect(stderr).toBe("");
  expect([0, 2]).toContain(status);
};

describe("docs/guides/course.md", () => {
  it("is not stale: npm run docs:lab", () => {
    expect(page).toBe(coursePage());
  });

  it("names every concept, and says which are missing", () => {
    const concepts = course.flatMap((chapter) => chapter.concepts);
    expect(concepts.filter(({ name }) => !page.includes(`\n| ${name} | `))).toEqual([]);
    expect(commands.length + page.split("not in the lab yet").length - 1).toBe(concepts.length + 1);
  });

  // `models` takes long: course/minimum-models.long.test.ts runs it. Other long ones wait for the campaign.
  const elsewhere = isCampaign ? /^(lab|models)/ : /^(lab|models|measure (gossip|sharding)|bounds --broadcasts)/;
  it.each(commands.filter((command) => !elsewhere.test(command)))("%s", async (command) => {
    await (command.startsWith("run") ? runOnceAsAsked(command) : runQuickly(command));
  });
});
