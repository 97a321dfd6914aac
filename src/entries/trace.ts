/*
 * The entry `quorate/trace`: trace files, diagrams and exports.
 */

// Trace files.

export {
  readTrace,
  TRACE_EVENTS_MAX,
  TRACE_LINE_LENGTH_MAX,
  TraceError,
  TraceReader,
  traceLines,
  writeTrace,
} from "../tools/trace/index.ts";

// Diagrams as text.

export { type DiagramOptions, drawDiagram, eventText } from "../tools/trace/index.ts";

// Exports to other tools.

export {
  EXPORT_EVENTS_MAX,
  type ExportFormat,
  exportFormats,
  exportJson,
  exportMermaid,
  exportPerfetto,
  exportShiviz,
  exportSvg,
  exportTrace,
  SVG_EVENTS_MAX,
  type SvgOptions,
} from "../tools/trace/index.ts";

// What caused an event.

export {
  type Causality,
  type ChainLink,
  causalityOf,
  causalSlice,
  chainText,
  VECTOR_ENTRIES_MAX,
} from "../tools/trace/index.ts";

export * from "./released/trace.ts";
