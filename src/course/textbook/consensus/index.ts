export * from "./ben-or/ben-or.ts";
export * from "./consensus.ts";
export * from "./paxos/index.ts";
