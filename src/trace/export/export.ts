import { describe, type Trace } from "../../model/index.ts";
import { TraceError } from "../file/trace-error.ts";
import { type ExportFormat, exportFormats } from "./export-formats.ts";
import { exportJson } from "./export-json.ts";
import { exportMermaid } from "./export-mermaid.ts";
import { exportPerfetto } from "./export-perfetto.ts";
import { exportShiviz } from "./export-shiviz.ts";
import { exportSvg } from "./export-svg.ts";
import { exportText } from "./export-text.ts";

/** Events in one export: its text must fit into one string. */
export const EXPORT_EVENTS_MAX: number = 1_000_000;

/** What of a run a picture shows. The formats for other programs always have all of it. */
export interface ExportOptions {
  /** The whole run, not only what led to its violation or to its first answers. */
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
 * A trace as a text for another program.
 *
 * @throws TraceError for an unknown format, for more than `EXPORT_EVENTS_MAX` events, and for data that is not plain.
 */
export const exportTrace = (trace: Trace, format: ExportFormat, options: ExportOptions = {}): string => {
  const exporter = Object.hasOwn(exporters, format) ? exporters[format] : undefined;
  if (exporter === undefined) {
    throw new TraceError(`expected one of ${exportFormats.join(", ")} as a format, found ${describe(format, 40)}`);
  }
  if (trace.events.length > EXPORT_EVENTS_MAX) {
    throw new TraceError(
      `${trace.events.length} events are more than the ${EXPORT_EVENTS_MAX} of an export; cut the trace`,
    );
  }
  return exporter(trace, options);
};
