export * from "./also-checking.ts";
export * from "./event-tests.ts";
export type * from "./frame.ts";
export * from "./lesson.ts";
export * from "./moves.ts";
export * from "./perform-lesson.ts";
