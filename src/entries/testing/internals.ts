// `#internals`: what this repository's tests and benches need from the build, beyond the public entries.
export * from "../../service/client/index.ts";
export { nodeFiles } from "../../service/host/index.ts";
export * from "../../service/server/index.ts";
export * from "../../service/wire/index.ts";
export * from "./lying-replica.ts";
