export * from "./counted-events.ts";
export { type DiagramOptions, drawDiagram } from "./diagram.ts";
export { kindsDrawn } from "./diagram-kinds.ts";
export { eventText } from "./event-text.ts";
export * from "./export.ts";
export * from "./export-formats.ts";
export * from "./export-json.ts";
export * from "./export-mermaid.ts";
export * from "./export-perfetto.ts";
export * from "./export-shiviz.ts";
export * from "./export-svg.ts";
export * from "./export-text.ts";
export { messageText } from "./message-text.ts";
export { fromJson, type Json, toJson } from "./plain-json.ts";
export {
  type Causality,
  type ChainLink,
  causalityOf,
  causalSlice,
  chainText,
  VECTOR_ENTRIES_MAX,
} from "./stamps.ts";
export { SVG_EVENTS_MAX, type SvgOptions } from "./svg-scene.ts";
export * from "./trace-error.ts";
export * from "./trace-file.ts";
export { traceKinds } from "./trace-record.ts";
export { isForgery, type TraceView, viewOf } from "./trace-view.ts";
export { focusOn, sentenceOf, type ViolationFocus, type ViolationToDraw, withViolation } from "./violation-focus.ts";
