// `#internals`: what this repository's tests and benches need from the build, beyond the public entries.
export * from "../../service/client/index.ts";
export { nodeFiles } from "../../service/host/index.ts";
export { oldestRelease } from "../../service/host/transport/upgrade-window.ts";
export * from "../../service/server/index.ts";
export { bytesOf } from "../../service/store/index.ts";
export * from "../../service/wire/index.ts";
export * from "./lying-replica.ts";
