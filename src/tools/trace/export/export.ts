import { describe, type Trace } from "../../../model/index.ts";
import { TraceError } from "../file/trace-error.ts";
import { type ExportFormat, exportFormats } from "./export-formats.ts";
import { exportJson } from "./export-json.ts";
import { exportMermaid } from "./export-mermaid.ts";
import { exportPerfetto } from "./export-perfetto.ts";
import { exportShiviz } from "./export-shiviz.ts";
import { exportSvg } from "./export-svg.ts";
import { exportText } from "./export-text.ts";

/** Maximum number of events in an export, which must fit into one string. */
export const EXPORT_EVENTS_MAX: number = 1_000_000;

/** Options for the `svg` and `text` formats. The other formats ignore them. */
export interface ExportOptions {
  /** Draws the whole run, not only the events that led to the violation or to the first responses. */
  readonly all?: boolean | undefined;
}

const exporters: { readonly [Format in ExportFormat]: (trace: Trace, options: ExportOptions) => string } = {
  json: exportJson,
  shiviz: exportShiviz,
  mermaid: exportMermaid,
  perfetto: exportPerfetto,
  svg: (trace, { all }) => exportSvg(trace, { all }),
  text: exportText,
};

/**
 * Exports a trace in the given format.
 *
 * @throws TraceError for an unknown format, more than `EXPORT_EVENTS_MAX` events, or a value that is not plain data.
 */
export const exportTrace = (trace: Trace, format: ExportFormat, options: ExportOptions = {}): string => {
  const exporter = Object.hasOwn(exporters, format) ? exporters[format] : undefined;
  if (exporter === undefined) {
    throw new TraceError(`expected one of ${exportFormats.join(", ")} as a format, found ${describe(format, 40)}`);
  }
  if (trace.events.length > EXPORT_EVENTS_MAX) {
    throw new TraceError(
      `the trace has ${trace.events.length} events, but an export allows at most ${EXPORT_EVENTS_MAX}; shorten the trace`,
    );
  }
  return exporter(trace, options);
};
