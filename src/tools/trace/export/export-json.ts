import type { Trace } from "../../../model/index.ts";
import { toEventRecord, toHeaderRecord } from "../file/trace-record.ts";

/**
 * Exports a trace as one JSON document, `{"header": …, "events": […]}`, for programs that cannot read JSON Lines.
 * Values that JSON cannot represent are tagged as in a trace file.
 *
 * @throws TraceError if the trace contains a value that is not plain data.
 */
export const exportJson = ({ header, events }: Trace): string => {
  const lines = events.map((event) => JSON.stringify(toEventRecord(event)));
  return `{"header":${JSON.stringify(toHeaderRecord(header))},"events":[\n${lines.join(",\n")}\n]}\n`;
};
