import type { AnyScenario, Scenario } from "../../simulate/index.ts";
import { raftExercises, scenarios } from "../index.ts";
import { type Concept, course } from "./index.ts";
import { type Closeness, hasWords, isNearly, plainWords } from "./search-words.ts";

/** What a question about the course found. */
export interface Found {
  readonly scenarios: readonly AnyScenario[];
  /** Concepts that were meant and that no scenario shows. */
  readonly concepts: readonly Concept[];
}

const idOf = (scenario: AnyScenario): string => (scenario as unknown as Scenario).id;

const concepts = course.flatMap((chapter) => chapter.concepts);
const taught = [...new Set(concepts.flatMap((concept) => concept.scenarios ?? []))];

/** Ids of the scenarios that show a concept: its own, or the one that its command runs. */
export const shownBy = ({ scenarios: own, alsoIn = [], command = "" }: Concept): readonly string[] =>
  own?.concat(alsoIn) ?? command.split(" ").filter((word) => scenarios.some((one) => idOf(one) === word));

/** Scenarios in the order of the course; those that it does not name come last. */
const inCourseOrder = (some: readonly AnyScenario[]): readonly AnyScenario[] => {
  const placeOf = (scenario: AnyScenario): number => {
    const place = taught.indexOf(idOf(scenario));
    return place < 0 ? taught.length : place;
  };
  return some.toSorted((a, b) => placeOf(a) - placeOf(b));
};

const isNamed = (asked: string, { name, keywords = [] }: Concept, closeness: Closeness): boolean =>
  [name, ...keywords].some((text) => hasWords(asked, text, closeness)) ||
  (closeness !== "same" && hasWords(asked, [name, ...keywords].join(" "), closeness));

const search = (asked: string, closeness: Closeness): Found => {
  const named = concepts.filter((concept) => isNamed(asked, concept, closeness));
  const ids = new Set(named.flatMap(shownBy));
  const isTitled = ({ id, title }: Scenario): boolean =>
    closeness === "same" ? hasWords(asked, id, closeness) : hasWords(asked, `${id} ${title}`, closeness);
  return {
    scenarios: scenarios.filter((one) => ids.has(idOf(one)) || isTitled(one as unknown as Scenario)),
    concepts: named.filter((concept) => shownBy(concept).length === 0),
  };
};

/** The scenarios of a folder: `clocks`, `raft/course`. */
const inFolder = (asked: string): readonly AnyScenario[] => {
  const folder = `${plainWords(asked)} `;
  return [...scenarios, ...raftExercises].filter(
    (one) => plainWords(idOf(one)).startsWith(folder) && idOf(one).includes("/"),
  );
};

/** Finds what a few words mean: names and keywords of the course first, then titles, then misspelt ones. */
export const findInCourse = (asked: string): Found => {
  const folders = new Set(scenarios.map((one) => idOf(one).split("/")[0]!));
  const isFolder = folders.has(plainWords(asked));
  const isId = asked.includes("/");
  const folder = isFolder || isId ? inFolder(asked) : [];
  const members = folder.length > 0 || !isId ? folder : scenarios.filter((one) => isNearly(asked, idOf(one)));
  if (members.length > 0) return { scenarios: inCourseOrder(members), concepts: [] };
  for (const closeness of ["same", "words", "misspelled"] as const) {
    const found = search(asked, closeness);
    if (found.scenarios.length + found.concepts.length > 0)
      return { ...found, scenarios: inCourseOrder(found.scenarios) };
  }
  return { scenarios: [], concepts: [] };
};
