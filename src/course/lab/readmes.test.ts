import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { readCommand } from "../../../test/support/read-command.ts";
import { prepare } from "../../tools/simulator/index.ts";
import { bugsOf } from "./catalog/bugs.ts";
import { findScenario } from "./index.ts";

const source = fileURLToPath(new URL("../..", import.meta.url));
const topics = readdirSync(`${source}/course/textbook`, { withFileTypes: true }).filter((entry) => entry.isDirectory());
const folders = [
  ...topics.map(({ name }) => `course/textbook/${name}`),
  "course/textbook/consensus/raft",
  "service/consensus/raft",
  "service/consensus/pbft",
  "service/replication",
  "service/store",
];

/** Throws if the command's scenario, a setting or the known bug does not exist. */
const resolve = (command: string): void => {
  const { words, parameters, model, bug } = readCommand(command);
  const scenario = findScenario(words[1]!);
  if (scenario === undefined) throw new Error(`${command}: there is no such scenario`);
  prepare(scenario, parameters, model);
  if (bug !== undefined && !bugsOf(scenario).some(({ name }) => name === bug))
    throw new Error(`${command}: the scenario has no such bug`);
};

describe("the README of a folder of protocols", () => {
  it.each(folders)("%s mentions only files, scenarios and bugs that exist", (folder) => {
    const text = readFileSync(`${source}/${folder}/README.md`, "utf8");
    const files = [...text.matchAll(/`([\w./-]+\.ts)`/g)].map(([, file]) => file!);
    expect(files.length).toBeGreaterThan(0);
    expect(files.filter((file) => !existsSync(`${source}/${file.startsWith("src/") ? ".." : folder}/${file}`))).toEqual(
      [],
    );
    const commands = [...text.matchAll(/npx quorate (run [^`\n]+)/g)].map(([, command]) => command!);
    expect(commands.length).toBeGreaterThan(0);
    for (const command of commands) resolve(command);
  });
});
