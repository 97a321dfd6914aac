export const own = "b";
export { increment } from "./counter.mjs";
