import { raftLogLesson } from "../../consensus/raft/verification/figure-2/raft-log.lesson.ts";
import type { Lesson } from "../../lesson/index.ts";
import { lamportLesson } from "../../textbook/clocks/lamport.lesson.ts";
import { paxosLesson } from "../../textbook/consensus/paxos.lesson.ts";
import { eventualConsistencyLesson } from "../../textbook/convergence/eventual-consistency.lesson.ts";
import { membershipLesson } from "../../textbook/membership/membership.lesson.ts";

/** The lessons, in the order of the course. */
export const lessons: readonly Lesson[] = [
  lamportLesson,
  paxosLesson,
  raftLogLesson,
  eventualConsistencyLesson,
  membershipLesson,
];
