import type { Trace } from "../../model/index.ts";
import { pieceDecoder } from "../../model/plain/text-encoding.ts";
import { TRACE_LINE_LENGTH_MAX, TraceReader } from "../../tools/trace/index.ts";
import { renumbered } from "../../tools/trace/view/renumbered.ts";

/** These limits are checked first, because a worker that runs out of memory crashes its whole tab. */
const bytesMax = 400_000_000;
const eventsMax = 2_000_000;
const processesMax = 200;
const remedy = "Open its first lines instead: every beginning of a trace is a trace.";

const read = async (file: Blob): Promise<Trace> => {
  if (file.size > bytesMax) throw new Error(`it is larger than ${bytesMax / 1e6} MB. ${remedy}`);
  const chunks = file.stream().getReader();
  const decode = pieceDecoder();
  const reader = new TraceReader();
  let rest = "";
  let events = -1;
  for (let chunk = await chunks.read(); !chunk.done; chunk = await chunks.read()) {
    const lines = decode(chunk.value, false).split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    for (const line of lines) reader.push(line);
    events += lines.length;
    if (events > eventsMax) throw new Error(`it has more than ${eventsMax.toLocaleString("en")} events. ${remedy}`);
    if (rest.length > TRACE_LINE_LENGTH_MAX) throw new Error(`line ${events + 2} is too long for a trace file.`);
  }
  reader.push(rest + decode(new Uint8Array(), true));
  const trace = reader.end();
  const { nodes } = trace.header;
  if (nodes.length > processesMax)
    throw new Error(`it has ${nodes.length} processes, and the studio draws at most ${processesMax}.`);
  return renumbered(trace);
};

/** Reads a trace file piece by piece. Rejects with a sentence that names the file. */
export const readTraceFile = (file: Blob, name: string): Promise<Trace> =>
  read(file).catch(({ message }: Error) => {
    throw new Error(`${name} cannot be opened: ${message}`);
  });
