export * from "./export/export.ts";
export * from "./export/export-formats.ts";
export * from "./export/export-json.ts";
export * from "./export/export-mermaid.ts";
export * from "./export/export-perfetto.ts";
export * from "./export/export-shiviz.ts";
export * from "./export/export-svg.ts";
export * from "./export/export-text.ts";
export { fromJson, toJson } from "./file/plain-json.ts";
export * from "./file/trace-error.ts";
export * from "./file/trace-file.ts";
export { traceKinds } from "./file/trace-record.ts";
export { SVG_EVENTS_MAX, type SvgOptions } from "./svg/selection.ts";
export { type DiagramOptions, drawDiagram } from "./text/diagram.ts";
export {
  type Causality,
  causalityOf,
} from "./view/causality.ts";
export * from "./view/counted-events.ts";
export { kindsDrawn } from "./view/diagram-kinds.ts";
export { eventText } from "./view/event-text.ts";
export { templateError } from "./view/label-template.ts";
export { LABEL_WIDTH, type LabelContext, messageText } from "./view/message-text.ts";
export { isForgery, type TraceView, viewOf } from "./view/trace-view.ts";
export {
  focusOn,
  sentenceOf,
  withViolation,
} from "./view/violation-focus.ts";
