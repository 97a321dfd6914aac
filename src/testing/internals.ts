// `#internals`: what this repository's tests and benches need from the build, beyond the public entries.
export * from "../client/index.ts";
export * from "../server/index.ts";
export * from "../wire/index.ts";
export * from "./lying-replica.ts";
