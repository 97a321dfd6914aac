export * from "./group-membership.ts";
export * from "./swim.ts";
export * from "./swim-types.ts";
export * from "./view-synchrony.ts";
