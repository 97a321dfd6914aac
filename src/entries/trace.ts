/*
 * The entry `quorate/trace`: trace files, diagrams and exports.
 */

// Trace files.

export { readTrace, TRACE_EVENTS_MAX, TraceError, writeTrace } from "../tools/trace/index.ts";

// Diagrams as text.

export { type DiagramOptions, drawDiagram, eventText } from "../tools/trace/index.ts";

// Exports to other tools.

export { EXPORT_EVENTS_MAX, exportSvg, SVG_EVENTS_MAX, type SvgOptions } from "../tools/trace/index.ts";
