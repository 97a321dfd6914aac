import type { Lesson } from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Scenario } from "../../../tools/simulator/index.ts";
import { raftExercises, scenarios } from "../index.ts";
import { findDefinitions, glossaryNamesIn, type Name } from "./find-definitions.ts";
import { entryOf, glossary } from "./glossary.ts";
import type { GlossaryEntry } from "./glossary-entry.ts";
import { type Concept, course } from "./index.ts";
import { type LessonText, type StepText, textOf } from "./lesson-text.ts";
import { lessons } from "./lessons.ts";
import { RankedSearch, type SearchEntry, type WeightedText } from "./ranked-search.ts";
import { termsOf, type Vocabulary, vocabularyOf } from "./search-terms.ts";
import { plainWords, typosIn } from "./search-words.ts";

/** A step whose title or caption has all the words of a query. */
export interface FoundStep extends StepText {
  readonly lesson: Pick<Lesson, "id" | "title">;
}

/** What a search of the course found. In each list, the best match comes first. */
export interface Found {
  /** The glossary's entries for the terms that the query names. */
  readonly definitions: readonly GlossaryEntry[];
  readonly ownLessons: readonly LessonText[];
  readonly lessons: readonly Lesson[];
  /** At most one step of each lesson. */
  readonly steps: readonly FoundStep[];
  readonly scenarios: readonly AnyScenario[];
  /** Concepts that no scenario shows. */
  readonly concepts: readonly Concept[];
  /** Words of the query that the course doesn't have. The search ignored them. */
  readonly unknownWords: readonly string[];
}

type Hit =
  | { readonly kind: "own"; readonly lesson: LessonText }
  | { readonly kind: "lesson"; readonly lesson: Lesson }
  | { readonly kind: "scenario"; readonly scenario: AnyScenario }
  | { readonly kind: "concept"; readonly concept: Concept };

const known = (scenario: AnyScenario): Scenario => scenario as unknown as Scenario;
const idOf = (scenario: AnyScenario): string => known(scenario).id;

const concepts = course.flatMap((chapter) => chapter.concepts);
const taught = [...new Set(concepts.flatMap((concept) => concept.scenarios ?? []))];

/** Ids of the scenarios that show a concept: its own, or the one that its command runs. */
const shownBy = ({ scenarios: own, alsoIn = [], command = "" }: Concept): readonly string[] =>
  (own ?? command.split(" ").filter((word) => scenarios.some((one) => idOf(one) === word))).concat(alsoIn);

/** Scenarios in the order of the course; those that it does not name come last. */
const inCourseOrder = (some: readonly AnyScenario[]): readonly AnyScenario[] => {
  const placeOf = (scenario: AnyScenario): number => {
    const place = taught.indexOf(idOf(scenario));
    return place < 0 ? taught.length : place;
  };
  return some.toSorted((a, b) => placeOf(a) - placeOf(b));
};

const weights = { name: 1, keyword: 0.85, synonym: 0.7, id: 0.7, subtitle: 0.5, description: 0.3 } as const;
/**
 * Scales the weight of a concept's texts for all its scenarios but the first. The first scenario introduces the
 * concept, whereas the others build on it or belong to another concept.
 */
const laterShare = 0.85;
/**
 * Scales the weight of scenarios that the course doesn't list. They are variants, and repeat the title of a listed
 * scenario.
 */
const variantShare = 0.5;
/**
 * Scales the weight of a scenario's texts for its lessons. A lesson covers only part of its scenario, and several
 * lessons may share a scenario.
 */
const scenarioShare = 0.6;

const scaled = (texts: readonly WeightedText[], share: number): readonly WeightedText[] =>
  texts.map(([text, weight]) => [text, weight * share]);

/** Splits a title into a name and a subtitle. Most titles are a name, a colon, and what the protocol does. */
const titleTexts = (title: string): readonly WeightedText[] =>
  title.split(": ").map((part, at) => [part, at === 0 ? weights.name : weights.subtitle]);

const conceptTexts = ({ name, text, keywords = [] }: Concept): readonly WeightedText[] => [
  [name, weights.name],
  ...keywords.map((keyword): WeightedText => [keyword, weights.keyword]),
  [text, weights.description],
];

const scenarioEntry = (scenario: AnyScenario): SearchEntry<Hit> => {
  const { id, title } = known(scenario);
  const ofConcepts = concepts.flatMap((concept) => {
    const place = shownBy(concept).indexOf(id);
    return place < 0 ? [] : scaled(conceptTexts(concept), place === 0 ? 1 : laterShare);
  });
  const own: readonly WeightedText[] = [...titleTexts(title), [id, weights.id]];
  const texts = taught.includes(id) ? [...own, ...ofConcepts] : scaled(own, variantShare);
  return { item: { kind: "scenario", scenario }, texts };
};

const lessonTexts = ({ id, title, keywords, problem, rule }: LessonText): readonly WeightedText[] => [
  ...titleTexts(title),
  [id, weights.id],
  ...keywords.map((keyword): WeightedText => [keyword, weights.keyword]),
  [problem, weights.description],
  [rule, weights.description],
];

/** The glossary's other names for the terms of a lesson. */
const synonymTexts = ({ terms = [], keywords = [] }: Lesson): readonly WeightedText[] => {
  const own = [...terms, ...keywords].map(plainWords);
  return [...new Set(terms.flatMap((term) => entryOf(term)?.names ?? []))]
    .filter((name) => !own.includes(plainWords(name)))
    .map((name) => [name, weights.synonym]);
};

const lessonEntry = (lesson: Lesson): SearchEntry<Hit> => ({
  item: { kind: "lesson", lesson },
  texts: [
    ...lessonTexts(textOf(lesson)),
    ...synonymTexts(lesson),
    ...scaled(scenarioEntry(lesson.scenario).texts, scenarioShare),
  ],
});

const stepEntries = ({ id, title, steps }: LessonText): readonly SearchEntry<FoundStep>[] =>
  steps.map((step) => ({
    item: { ...step, lesson: { id, title } },
    texts: [
      [step.title, weights.subtitle],
      [step.caption, weights.description],
    ],
  }));

const topicEntries = (own: readonly LessonText[]): readonly SearchEntry<Hit>[] => [
  ...own.map((lesson): SearchEntry<Hit> => ({ item: { kind: "own", lesson }, texts: lessonTexts(lesson) })),
  ...lessons.map(lessonEntry),
  ...inCourseOrder(scenarios).map(scenarioEntry),
  ...concepts
    .filter((concept) => shownBy(concept).length === 0)
    .map((concept): SearchEntry<Hit> => ({ item: { kind: "concept", concept }, texts: conceptTexts(concept) })),
];

/** Steps are ranked among themselves, since a caption could never compete with a title. */
interface Index {
  /** The lecturer's lessons that it includes, as JSON. */
  readonly own: string;
  readonly vocabulary: Vocabulary;
  readonly names: readonly Name[];
  readonly topics: RankedSearch<Hit>;
  readonly steps: RankedSearch<FoundStep>;
}

const indexWith = (own: readonly LessonText[]): Index => {
  const [topics, steps] = [topicEntries(own), [...own, ...lessons.map(textOf)].flatMap(stepEntries)];
  const written = [...topics, ...steps].flatMap(({ texts }) => texts.map(([text]) => text));
  const vocabulary = vocabularyOf([...written, ...glossary.flatMap(({ names }) => names)]);
  return {
    own: JSON.stringify(own),
    vocabulary,
    names: glossaryNamesIn(vocabulary),
    topics: new RankedSearch(topics, vocabulary),
    steps: new RankedSearch(steps, vocabulary),
  };
};

/** Built on first use. */
let index: Index | undefined;

const stepsMax = 4;

const bestOfEachLesson = (steps: readonly FoundStep[]): readonly FoundStep[] =>
  steps.filter((step) => step === steps.find(({ lesson }) => lesson.id === step.lesson.id)).slice(0, stepsMax);

/** The scenarios of a folder: `clocks`, `raft/course`. */
const inFolder = (query: string): readonly AnyScenario[] => {
  const folder = `${query.trim().toLowerCase().replace(/\/$/, "")}/`;
  const all = query.includes("/") ? [...scenarios, ...raftExercises] : scenarios;
  return inCourseOrder(all.filter((one) => idOf(one).startsWith(folder)));
};

/** The scenarios whose ids are nearest to a query, which may have a typo. */
const withId = (query: string): readonly AnyScenario[] => {
  const all = [...scenarios, ...raftExercises];
  const typos = all.map((one) => typosIn(plainWords(query), plainWords(idOf(one))) ?? Infinity);
  const fewest = Math.min(...typos);
  return all.filter((_, at) => fewest < Infinity && typos[at] === fewest);
};

/** The lessons that a query names outright: `lessons`, `lesson 9`, `lesson/paxos`. */
const namedLessons = (query: string): readonly Lesson[] => {
  const plain = plainWords(query);
  if (plain === "lesson" || plain === "lessons") return lessons;
  const isNamed = ({ id, number }: Lesson): boolean =>
    plain === `lesson ${number}` || query.trim().toLowerCase() === `lesson/${id}`;
  return lessons.filter(isNamed);
};

const nothing: Found = {
  definitions: [],
  ownLessons: [],
  lessons: [],
  steps: [],
  scenarios: [],
  concepts: [],
  unknownWords: [],
};

/**
 * Searches the course and a lecturer's own lessons, for the studio and for `quorate lab`. A query is a few words, a
 * folder or an id.
 */
export const findInCourse = (query: string, own: readonly LessonText[] = []): Found => {
  const asked = namedLessons(query);
  if (asked.length > 0) return { ...nothing, lessons: asked };
  const folder = inFolder(query);
  const named = !query.includes("/") ? [] : folder.length > 0 ? folder : withId(query);
  if (named.length > 0) return { ...nothing, scenarios: named };
  if (index?.own !== JSON.stringify(own)) index = indexWith(own);
  const terms = termsOf(query, index.vocabulary);
  const { entries: definitions, isOneTerm } = findDefinitions(terms, index.names);
  const items = index.topics.find(terms, isOneTerm ? "all words" : "some words");
  const ranked = items.flatMap((hit) => (hit.kind === "scenario" ? [hit.scenario] : []));
  return {
    definitions,
    ownLessons: items.flatMap((hit) => (hit.kind === "own" ? [hit.lesson] : [])),
    lessons: items.flatMap((hit) => (hit.kind === "lesson" ? [hit.lesson] : [])),
    steps: bestOfEachLesson(index.steps.find(terms, "all words")),
    scenarios: [...new Set([...ranked, ...folder])],
    concepts: items.flatMap((hit) => (hit.kind === "concept" ? [hit.concept] : [])),
    unknownWords: terms.filter(({ isFiller, meanings }) => !isFiller && meanings.size === 0).map(({ typed }) => typed),
  };
};
