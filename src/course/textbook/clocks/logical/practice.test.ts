import { describe, expect, it } from "vitest";
import { type Figure, type Lesson, performGame } from "../../../../tools/lesson-engine/index.ts";
import { happensBeforeLesson } from "./happens-before.lesson.ts";
import { lamportLesson } from "./lamport.lesson.ts";
import { vectorClocksLesson } from "./vector.lesson.ts";

const seeds = Array.from({ length: 40 }, (_, at) => `${at * 7_919}`);

const diagramOf = (lesson: Omit<Lesson, "number">, id: string, seed: string) => {
  const index = lesson.runs.flatMap(({ steps }) => steps).findIndex((step) => step.id === id);
  return performGame({ ...lesson, number: 1 }, () => ({}), index, [seed]);
};

/** The direct causes of an event, read off the picture as a student would. */
const causesOf = ({ points, arrows }: Figure, name: string): readonly string[] => {
  const { lane, row } = points.find(({ text }) => text === name)!;
  const sentRow = arrows.find(({ to, endRow }) => to === lane && endRow === row)?.sentRow;
  const previous = points.findLast((one) => one.lane === lane && one.row < row);
  return points.filter((one) => one === previous || one.row === sentRow).map(({ text }) => text);
};

const pastOf = (figure: Figure, name: string): readonly string[] => [
  ...new Set([name, ...causesOf(figure, name).flatMap((cause) => pastOf(figure, cause))]),
];

const depthOf = (figure: Figure, name: string): number =>
  1 + Math.max(0, ...causesOf(figure, name).map((cause) => depthOf(figure, cause)));

const countsOf = (figure: Figure, name: string): readonly number[] =>
  [..."ABC"].map((letter) => pastOf(figure, name).filter((one) => one.startsWith(letter)).length);

describe("practice on fresh diagrams", () => {
  it.each([
    { lesson: lamportLesson, stampOf: (figure: Figure, name: string) => [depthOf(figure, name)] },
    { lesson: vectorClocksLesson, stampOf: countsOf },
  ])("$lesson.id hides the stamps, and expects those that the picture implies", ({ lesson, stampOf }) => {
    for (const seed of seeds) {
      const { figure, drill } = diagramOf(lesson, "practice", seed);
      const tasks = drill?.kind === "stamp" ? drill.tasks : [];
      expect(tasks).toHaveLength(8);
      for (const { stamp = "", detail = "" } of figure.points) expect(stamp + detail).not.toMatch(/\d/);
      for (const { event, stamp } of tasks) expect(stamp, seed).toEqual(stampOf(figure, event));
    }
  });

  it.each([
    { lesson: happensBeforeLesson, id: "practice" },
    { lesson: vectorClocksLesson, id: "practice-pairs" },
  ])("$lesson.id calls two events concurrent exactly if no path joins them", ({ lesson, id }) => {
    for (const seed of seeds) {
      const { figure, drill } = diagramOf(lesson, id, seed);
      const pairs = drill?.kind === "pair" ? drill.pairs : [];
      expect([pairs.length, pairs[0]?.isConcurrent]).toEqual([28, true]);
      for (const { events, isConcurrent, why } of pairs) {
        expect(isConcurrent, seed).toBe(!pastOf(figure, events[1]).includes(events[0]));
        const path = /path (\w\d(?: → \w\d)+)/.exec(why)?.[1]?.split(" → ") ?? [];
        expect(path.length === 0, why).toBe(isConcurrent);
        for (const [at, name] of path.slice(1).entries()) expect(pastOf(figure, name), why).toContain(path[at]);
      }
    }
  });

  it("draws a different diagram for most seeds, and refuses a seed that is not a number", () => {
    const diagrams = seeds.map((seed) => JSON.stringify(diagramOf(lamportLesson, "practice", seed).figure));
    expect(new Set(diagrams).size).toBeGreaterThan(35);
    expect(() => diagramOf(lamportLesson, "practice", "x")).toThrow("one to nine digits");
  });
});
