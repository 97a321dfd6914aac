import { byStudent, type Move, type Task } from "../../tools/lesson-engine/index.ts";

/** The same moves, of which the student makes the one at a position. */
export const withTask = (moves: readonly Move[], at: number, task: Task): readonly Move[] =>
  moves.with(at, byStudent(moves.at(at)!, task));
