/*
 * Exports a trace as a ShiViz log (Beschastnikh and others 2020, Visualizing Distributed System Executions). The log
 * matches the default pattern `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`: a line of text, then a line with the host
 * and its vector clock. ShiViz requires that a host's own entry counts 1, 2, 3 without gaps, and that every entry names
 * a host in the log. Drops and faults belong to an extra host, "network", which never sends.
 */
import type { EventId, NodeId, Trace, TraceEvent, TraceKind } from "../../../model/index.ts";
import { causalityOf, isStep } from "../view/causality.ts";
import { eventText, oneLine } from "../view/event-text.ts";
import { type TraceView, viewOf } from "../view/trace-view.ts";

/** Maximum characters per value in an event's text. */
const VALUE_LENGTH_MAX = 200;

/**
 * Assigns each node a unique host name without whitespace. ShiViz uses host names as object keys, so names such as
 * `constructor` are avoided too.
 */
const hostsOf = (view: TraceView): { readonly of: ReadonlyMap<NodeId, string>; readonly outside: string } => {
  const taken = new Set<string>();
  const take = (name: string, id: number | string): string => {
    let host = oneLine(name).replace(/\s+/g, "_");
    while (host === "" || taken.has(host) || host in Object.prototype) host += `#${id}`;
    taken.add(host);
    return host;
  };
  const of = new Map(view.header.nodes.map(({ id, name }): [NodeId, string] => [id, take(name, id)]));
  return { of, outside: take("network", "") };
};

const peerText = ({ kind, peer }: TraceEvent, view: TraceView): string => {
  if (peer === undefined) return "";
  return ` ${kind === "send" ? "to" : "from"} ${oneLine(view.nameOf(peer))}`;
};

/** The kinds of event whose text does not show the kind. The export puts the kind in front of their text. */
const kindsNamed: ReadonlySet<TraceKind> = new Set([
  "send",
  "deliver",
  "drop",
  "request",
  "indication",
  "fault",
  "note",
]);

/** The text of an event. It must not start with `word {`, which ShiViz would parse as a host and a clock. */
const lineOf = (event: TraceEvent, view: TraceView): string => {
  const what = kindsNamed.has(event.kind) ? `${event.kind}${peerText(event, view)}: ` : "";
  return `${what}${eventText(event, view, VALUE_LENGTH_MAX)}`.replace(/^(\S*) \{/, "$1 = {");
};

/**
 * Exports a trace as a ShiViz log. It starts with two empty lines, which select ShiViz's default pattern and delimiter
 * when the file is uploaded. ShiViz ignores them in pasted text.
 *
 * @throws TraceError if events × nodes exceeds `VECTOR_ENTRIES_MAX`.
 */
export const exportShiviz = (trace: Trace): string => {
  const view = viewOf(trace);
  const { of, outside } = hostsOf(view);
  const hosts = [...of.values()];
  const causality = causalityOf(trace);
  const environmentClock = hosts.map(() => 0);
  let environmentEvents = 0;
  const environmentClockAt = (id: EventId): string => {
    for (const [lane, known] of causality.vector(id).entries())
      environmentClock[lane] = Math.max(environmentClock[lane] ?? 0, known);
    return clockText([...hosts, outside], [...environmentClock, ++environmentEvents]);
  };
  let text = "\n\n";
  for (const event of trace.events) {
    const host = isStep(event) ? of.get(event.node as NodeId) : undefined;
    const clock = host === undefined ? environmentClockAt(event.id) : clockText(hosts, causality.vector(event.id));
    text += `${lineOf(event, view)}\n${host ?? outside} ${clock}\n`;
  }
  return text;
};

const clockText = (hosts: readonly string[], clock: readonly number[]): string =>
  JSON.stringify(Object.fromEntries(hosts.map((host, lane) => [host, clock[lane]!]).filter(([, time]) => time !== 0)));
