import { describe, type TraceEvent } from "../../model/index.ts";
import { messageText } from "./message-text.ts";
import { isForgery, type TraceView } from "./trace-view.ts";

/** Control and format characters (including bidirectional overrides), line separators and lone surrogates. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Makes a text safe to print on one terminal line: newlines and tabs become spaces, and control characters `\u{…}`. */
export const oneLine = (text: string): string =>
  text.replace(/[\n\r\t]+/g, " ").replace(UNPRINTABLE, (found) => `\\u{${found.codePointAt(0)?.toString(16)}}`);

/** Maximum characters for each argument after the first, which is usually the most informative. */
const laterArgumentMax = 48;

const listed = (values: readonly unknown[], limit: number): string =>
  values.map((value, at) => describe(value, at === 0 ? limit : Math.min(limit, laterArgumentMax))).join(", ");

/** `propose(3, "a")`: a request, an indication or a timer with its arguments. */
const callText = ({ name = "", data }: TraceEvent, limit: number): string =>
  `${name}(${Array.isArray(data) ? listed(data, limit) : data === undefined ? "" : describe(data, limit)})`;

/** `timeout retry(3)`. The prefix is omitted if the timer itself is named "timeout". */
const timeoutText = (event: TraceEvent, limit: number): string => {
  const text = callText(event, limit).replace(/\(\)$/, "");
  return event.name === "timeout" ? text : `timeout ${text}`;
};

/** A name, followed by its data if there is any. */
const nameWithData = (name: string, data: unknown, limit: number): string => {
  if (data === undefined || (Array.isArray(data) && data.length === 0)) return name;
  return `${name} ${Array.isArray(data) ? listed(data, limit) : describe(data, limit)}`.trimStart();
};

const groupText = (nodes: unknown, view: TraceView): string | undefined => {
  const isNode = (item: unknown): boolean => view.header.nodes.some(({ id }) => id === item);
  return Array.isArray(nodes) && nodes.every(isNode) ? nodes.map(view.nameOf).join(" ") : undefined;
};

/** The two sides of a partition: `n1 | n2 n3 (full)`. Undefined if the fields are not lists of nodes. */
const groupsText = (
  { left, right, form }: { readonly [field: string]: unknown },
  view: TraceView,
): string | undefined => {
  const [one, other] = [groupText(left, view), groupText(right, view)];
  if (one === undefined || other === undefined) return undefined;
  return `${one} ${form === "one-way" ? ">" : "|"} ${other}${typeof form === "string" ? ` (${form})` : ""}`;
};

/** Phrases for the common fields of faults. */
const phrases: { readonly [detail: string]: (value: string) => string } = {
  until: (ms) => `until ${ms} ms`,
  byMs: (ms) => `by ${ms} ms`,
  partsPerMillion: (parts) => `by ${parts} parts per million`,
  factor: (times) => `${times} times as slow`,
  behaviour: (behaviour) => `(${behaviour})`,
};

const detailsText = (details: { readonly [field: string]: unknown }, limit: number): string => {
  const parts = Object.entries(details).map(([name, value]) =>
    typeof value === "number" || typeof value === "string" ? phrases[name]?.(`${value}`) : undefined,
  );
  return parts.includes(undefined) ? describe(details, limit) : parts.join(", ");
};

/** Describes a fault, omitting the kind, time and node fields, which the diagram already shows. */
const faultText = ({ name = "fault", data }: TraceEvent, view: TraceView, limit: number): string => {
  if (name.endsWith(" end")) return name.replace(/ end$/, " ends");
  const faultName = name.replace(/ begin$/, "");
  if (typeof data !== "object" || data === null || Array.isArray(data)) return nameWithData(faultName, data, limit);
  const { kind: _kind, at: _at, node: _node, ...details } = data as { readonly [field: string]: unknown };
  const groups = groupsText(details, view);
  if (groups !== undefined) return `${faultName} ${groups}`;
  return Object.keys(details).length === 0 ? faultName : `${faultName} ${detailsText(details, limit)}`;
};

const crashText = (lost: unknown): string =>
  typeof lost === "number" && lost > 0 ? `crashes, ${lost} unsynced write${lost === 1 ? "" : "s"} lost` : "crashes";

const incarnationText = ({ incarnation }: TraceEvent): string =>
  incarnation === undefined ? "" : ` as incarnation ${incarnation}`;

/** Captures the call's name from a channel path such as `paxos/accepted/callee`. */
const channelName = /([^/]+)\/call(?:er|ee)$/;

/** Describes an event's message. If the message has no `kind`, the name from its channel is used. */
const messageOf = (event: TraceEvent, view: TraceView, limit: number): string => {
  const { data, path = "" } = event.data === undefined ? (view.sendOf(event) ?? event) : event;
  const [, kind] = channelName.exec(path) ?? [];
  const isUnnamed = kind !== undefined && typeof data === "object" && data !== null && !("kind" in data);
  return messageText(isUnnamed ? { kind, ...data } : data, limit);
};

const textOf = (event: TraceEvent, view: TraceView, limit: number): string => {
  const { kind, name, data, path } = event;
  switch (kind) {
    case "send":
    case "deliver":
      return messageOf(event, view, limit);
    case "drop":
      return `${name ?? "lost"}: ${messageOf(event, view, limit)}`;
    case "call":
      return `request ${callText(event, limit)}`;
    case "answer":
      return `indication ${callText(event, limit)}`;
    case "timer":
      return timeoutText(event, limit);
    case "request":
    case "indication":
      return `${callText(event, limit)}${path === undefined ? "" : ` at ${path}`}`;
    case "boot":
      return `boots${incarnationText(event)}`;
    case "recover":
      return `recovers${incarnationText(event)}`;
    case "crash":
      return name === "leaves" ? name : crashText(data);
    case "pause":
      return name?.endsWith(" end") ? "resumes" : faultText({ ...event, name: "pauses" }, view, limit);
    case "fault":
      return isForgery(event)
        ? `forged to ${view.nameOf(event.peer!)}: ${messageText(data, limit)}`
        : faultText(event, view, limit);
    case "note":
      return nameWithData(name ?? "", data, limit);
    case "settled":
    case "durable":
    case "disk":
      return nameWithData(`${kind} ${name ?? ""}`.trimEnd(), data, limit);
  }
};

/**
 * Describes an event in one printable line, without the name of its node. Each value is truncated to `limit`
 * characters.
 */
export const eventText = (event: TraceEvent, view: TraceView, limit: number): string =>
  oneLine(textOf(event, view, limit));
