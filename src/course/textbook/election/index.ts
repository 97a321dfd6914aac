export * from "./bully.ts";
export * from "./chang-roberts.ts";
export * from "./election.ts";
export * from "./leader.ts";
export * from "./monarchical-leader-detector.ts";
export * from "./monarchical-leader-election.ts";
