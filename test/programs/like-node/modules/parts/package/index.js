import { createRequire } from "node:module";

export { inner } from "#inner";
export const required = createRequire(import.meta.url)("own");
export const load = (name) => import(name);
