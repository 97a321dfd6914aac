export * from "./star-a.mjs";
export * from "./star-b.mjs";
export * as nested from "./star-b.mjs";
export { default as renamed } from "./star-a.mjs";
export const own = "own";
