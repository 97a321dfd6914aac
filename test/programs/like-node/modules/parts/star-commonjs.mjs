export * from "./legacy.cjs";
export * from "node:path";
export { default as legacy } from "./legacy.cjs";
