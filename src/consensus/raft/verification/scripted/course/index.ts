import type { AnyScenario } from "../../../../../simulate/index.ts";
import { agreementLessons } from "./agreement.ts";
import { electionLessons } from "./elections.ts";
import { failureLessons, memberLessons, snapshotLessons } from "./failures.ts";
import { type Lesson, lesson } from "./lesson.ts";

/** The Raft tests of MIT's course 6.5840 as lessons, and one on membership. */
export const raftLessons: readonly Lesson[] = [
  ...electionLessons,
  ...agreementLessons,
  ...failureLessons,
  ...snapshotLessons,
  ...memberLessons,
];

/** The lessons as scenarios. */
export const raftCourse: readonly AnyScenario[] = raftLessons.map(lesson);
