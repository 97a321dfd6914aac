import type { AnyScenario } from "../../../../../tools/simulator/index.ts";
import { agreementLessons } from "./agreement.ts";
import { electionLessons } from "./elections.ts";
import { failureLessons, memberLessons, snapshotLessons } from "./failures.ts";
import { type Lesson, lesson } from "./lesson.ts";

/** The test cases of the Raft lab in MIT's course 6.5840, plus one that tests a membership change. */
export const raftLessons: readonly Lesson[] = [
  ...electionLessons,
  ...agreementLessons,
  ...failureLessons,
  ...snapshotLessons,
  ...memberLessons,
];

/** The same test cases, converted to scenarios that the simulator can run. */
export const raftCourse: readonly AnyScenario[] = raftLessons.map(lesson);
