/*
 * Names that 0.1.0 exported from `quorate/client`. They keep working, and the documentation leaves them out. The build
 * marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `ServiceConnection` from `quorate/client`. */

// biome-ignore format: one name a line would take pages
export {
  leaderIn } from "../../service/client/index.ts";
