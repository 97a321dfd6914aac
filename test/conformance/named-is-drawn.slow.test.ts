import { expect, it } from "vitest";
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { raftExercises, scenarios } from "../../src/course/lab/index.ts";
import { type TraceEvent, describe as textOf } from "../../src/model/index.ts";
import { drawCounterexample } from "../../src/tools/reports/explain/observe-run.ts";
import type { KnownBug } from "../../src/tools/reports/known-bug.ts";
import { randomSearch } from "../../src/tools/reports/random-search.ts";
import {
  type Counterexample,
  type Prepared,
  prepare,
  searchedSource,
  shrink,
} from "../../src/tools/simulator/index.ts";
import { knownSeed } from "./known-seeds.ts";

/** A run that is hardly shrunk is the harder case: most of its steps must be left out. */
const shrinkRunsMax = 10;
const runsMax = 10_000;

const counterexampleOf = (prepared: Prepared, { id, violates }: KnownBug): Counterexample | undefined => {
  const seed = knownSeed(id);
  for (const property of seed === undefined ? [] : violates) {
    const found = shrink(prepared, searchedSource(seed!), property, { runsMax: shrinkRunsMax });
    if (found !== undefined) return found;
  }
  const until = { isWanted: (property: string) => violates.includes(property), runsAfter: 0 };
  const { counterexamples } = randomSearch(prepared, { runs: runsMax, shrinkRunsMax, until });
  return violates.map((property) => counterexamples.get(property)).find((found) => found !== undefined);
};

const numbered =
  /\b(?:term|index|token|view|ballot|slot|lease|round|transaction|revision|call|sequence number) (\d+)\b/g;

/** Whether a process does something in a row. Its name above a lane is not enough. */
const hasRow = (diagram: string, name: string): boolean => {
  const lines = diagram.split("\n\n")[0]!.split("\n");
  const headEnd = lines.findIndex((line) => /^ *# /.test(line));
  if (headEnd < 0) return lines.some((row) => row.includes(`${name} `));
  // A long name is wrapped, and its last word stands directly above its lane.
  const label = ` ${lines[headEnd]} `.includes(` ${name} `) ? name : name.split(" ").at(-1)!;
  const column = `${lines[headEnd]} `.search(new RegExp(`${label === name ? " " : "(?<= ) "}${label} `));
  const lane = (row: string): string => row.slice(column, column + label.length + 2);
  return column >= 0 && lines.slice(headEnd + 1).some((row) => /[●◇»«✕▲◆○·├┤‖]/.test(lane(row)));
};

/** What a sentence names and a diagram lacks. It reads the sentence in its own way, not as the diagram does. */
const missingIn = (diagram: string, { violation: { clause, event }, result }: Counterexample): readonly string[] => {
  const { header, events } = result.trace!;
  const has = (text: string, word: string): boolean => new RegExp(`(?<![\\w"])${word}(?!\\w)`).test(text);
  const processes = header.nodes.map(({ name }) => name).filter((name) => has(clause, name));
  // A process that only boots, and writes its first records, has nothing to show.
  const acts = ({ kind, name, cause = -1 }: TraceEvent): boolean =>
    kind === "answer" || kind === "call" || (kind === "disk" && name === "write" && events[cause]?.kind !== "boot");
  const active = events.filter((one) => one.id <= event && acts(one));
  const actors = header.nodes.flatMap(({ id, name }) => (active.some(({ node }) => node === id) ? name : []));
  const data = events.map((one) => textOf(one.data, 2_000)).join();
  // Neither the tag of a union nor an answer that should have been given is a value of the run.
  const ofRun = clause.replace(/(?:\bkind:|must be) "[^"]*"/g, "");
  const strings = [...ofRun.matchAll(/"([\w .-]+)"/g)].flatMap(([quoted, text]) =>
    data.includes(quoted) ? text! : [],
  );
  const numbers = [...clause.matchAll(numbered)].map(([, number]) => number!).filter((number) => has(data, number));
  // The first columns have the numbers of the rows and their times, which must not pass for values.
  const content = diagram.replace(/^[! ] *\d* +[\d.]+ /gm, "");
  const joined = diagram.replace(/\s+/g, " ");
  return [
    ...processes.filter((name) => !name.split(" ").every((word) => joined.includes(word))),
    ...processes.filter((name) => actors.includes(name) && !hasRow(diagram, name)),
    ...strings.filter((text) => !joined.includes(text)),
    ...numbers.filter((number) => !new RegExp(`(?<![\\d.])${number}(?!\\d)`).test(content)),
    ...(clause.match(/\bevent \d+\b/g) ?? []).filter((named) => !diagram.includes(`${named}:`)),
  ];
};

// The diagram has every process, value and event that the verdict names, in 80 columns.
for (const bug of knownBugs().filter(({ equivalent }) => equivalent === undefined))
  it(`draws what the verdict on ${bug.id} names`, () => {
    const scenario = [...scenarios, ...raftExercises].find(({ id }) => id === bug.scenario)!;
    const prepared = prepare(scenario, bug.parameters, bug.model, { rules: bug.rules, mutant: bug.id });
    const found = counterexampleOf(prepared, bug)!;
    const diagram = drawCounterexample(prepared, found, { width: 80, colour: false, ascii: false });
    expect(missingIn(diagram, found), `${found.violation.clause}\n${diagram}`).toEqual([]);
    expect(diagram.split("\n").filter((line) => [...line].length > 80)).toEqual([]);
    expect(diagram).not.toContain("views threw");
  });
