export const a = 1;
export * from "./counter.mjs";
export default "not passed on";
