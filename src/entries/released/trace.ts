/*
 * Names that 0.1.0 exported from `quorate/trace`. They keep working, and the documentation leaves them out. The build
 * marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `readTrace` or `writeTrace` from `quorate/trace`. */

// biome-ignore format: one name a line would take pages
export {
  type CountedKind, countedAs, countedEvents, eventLine, headerLine, type Json, kindsDrawn, type TraceView,
  traceKinds, viewOf,
} from "../../tools/trace/index.ts";
