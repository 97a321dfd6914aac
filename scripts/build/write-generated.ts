// A step of the build: writes src/course/lab/catalog/changed-rules.json, with the line of each piece of source code. In
// src/course/lab/syllabus it writes the index of the lessons, their terms, and the glossary's definitions.
import { readFileSync, writeFileSync } from "node:fs";
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { outlineOf } from "../../src/course/lab/syllabus/lesson-outline.ts";
import { lessonChapters, lessons } from "../../src/course/lab/syllabus/lessons.ts";
import type { ChangedRule, KnownBug, SourceText } from "../../src/tools/reports/known-bug.ts";
import { changedRulesOf } from "./changed-rules.ts";
import { parseGlossary } from "./parse-glossary.ts";

const root = new URL("../../", import.meta.url);

/** A rule's name also appears in its interface, as a `readonly` member. */
const withLine = ({ file, text, anchor = text }: SourceText): SourceText => {
  const lines = readFileSync(new URL(file, root), "utf8").split("\n");
  const [first = ""] = anchor.split("\n");
  return { file, line: lines.findIndex((line) => line.includes(first) && !/^\s*readonly /.test(line)) + 1, text };
};

const located = (change: ChangedRule): ChangedRule => ({
  ...change,
  correct: withLine(change.correct),
  ...(change.asked === undefined ? {} : { asked: withLine(change.asked) }),
});

/** An experiment with a protocol may remove a rule. That must not break the build; a test still fails. */
const changesOf = (bug: KnownBug): readonly ChangedRule[] => {
  try {
    return changedRulesOf(bug).map(located);
  } catch (error) {
    console.error(`quorate: --bug ${bug.name} will not show its changed line: ${(error as Error).message}`);
    return [];
  }
};

const changes = Object.fromEntries(knownBugs().map((bug) => [bug.id, changesOf(bug)]));
writeFileSync(new URL("src/course/lab/catalog/changed-rules.json", root), JSON.stringify(changes));

const index = lessonChapters.map((chapter) => ({ ...chapter, lessons: chapter.lessons.map(outlineOf) }));
writeFileSync(new URL("src/course/lab/syllabus/lesson-index.json", root), JSON.stringify({ chapters: index }));

// Every page loads the index, but only the glossary needs the terms of all lessons.
const termsByLesson = Object.fromEntries(lessons.map(({ id, terms = [] }) => [id, terms]));
writeFileSync(new URL("src/course/lab/syllabus/lesson-terms.json", root), JSON.stringify({ termsByLesson }));

const entries = parseGlossary(readFileSync(new URL("docs/glossary.md", root), "utf8"));
writeFileSync(new URL("src/course/lab/syllabus/glossary.json", root), JSON.stringify({ entries }));
