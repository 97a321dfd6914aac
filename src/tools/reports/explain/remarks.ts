// The sentences below a diagram, which say how to read it and what it leaves out.

import type { TraceEvent } from "../../../model/index.ts";
import { counted } from "../../../model/text/numbers.ts";
import { eventText, LABEL_WIDTH, type TraceView } from "../../trace/index.ts";
import { omissionIn, truncate } from "../../trace/text/text-line.ts";
import { shortName, tallyText } from "../../trace/view/condense.ts";
import { comparedText, oneLine, unabridgedText } from "../../trace/view/event-text.ts";
import { isLie } from "../../trace/view/lies.ts";
import { labelOf } from "../../trace/view/message-text.ts";
import { numberText } from "../../trace/view/scalar-text.ts";
import type { Choice, Focus } from "./choose-steps.ts";
import { writeText } from "./disk-text.ts";
import { type IsLink, parentOf } from "./link-layers.ts";
import type { Named } from "./named.ts";
import { dataOf, type Step, textsOf } from "./run-steps.ts";
import { waitingWriteOf } from "./waiting-writes.ts";

const twinsText = ({ events, nameOf }: TraceView): readonly string[] =>
  events
    .filter(({ name, data }) => name === "byzantine begin" && (data as { behaviour?: string })?.behaviour === "twins")
    .map(({ node }) => `Twins: ${nameOf(node!)} runs as two correct copies, and each talks to some of the others.`);

const legendOf = (shown: ReadonlySet<Step>, { header }: TraceView, drawn: string): readonly string[] => {
  if (![...shown].some(({ changes }) => changes.length > 0)) return [];
  const [first] = header.nodes;
  const [mark, count] = omissionIn(drawn);
  const hasIds = [...shown].some(({ changes }) =>
    changes.some(({ text, source }) => source !== "view" && /\[\d|[+-]= \d/.test(text)),
  );
  return [
    `↳ is what a step changed in its process${mark === undefined ? "" : `; ${mark}: at least ${count} more in memory`}.`,
    ...(hasIds && first?.name.endsWith("0") === false ? [`In data, ${first.name} is process 0.`] : []),
  ];
};

/** Up to this many messages are listed one by one. */
const listedMax = 3;

/** The protocol's messages in the shown steps that were neither delivered nor lost. Rows don't show them. */
const underWayText = (shown: ReadonlySet<Step>, view: TraceView, isLink: IsLink): readonly string[] => {
  const nameOfSend = (send: TraceEvent): string =>
    `${shortName(send, view)} from ${view.nameOf(send.node!)} to ${view.nameOf(send.peer!)}`;
  const keyOf = (send: TraceEvent): string => `${send.node} ${send.peer} ${comparedText(send, view)}`;
  const unlanded = new Map([...shown].flatMap(({ sends }) => sends.map((send) => [keyOf(send), send] as const)));
  const between = new Set([...unlanded.values()].map(({ node, peer }) => `${node} ${peer}`));
  const asked = new Set<string>();
  for (const event of unlanded.size === 0 ? [] : view.events) {
    const { kind, name, path = "", data } = event;
    const send = view.sendOf(event);
    if (send !== undefined && between.has(`${send.node} ${send.peer}`)) unlanded.delete(keyOf(send));
    if (kind === "request" && name === "send" && !isLink(parentOf(path)) && Array.isArray(data))
      asked.add(shortName({ ...event, kind: "send", data: data[1] }, view));
  }
  // What the protocol never asked for is of the links, such as their acknowledgements.
  const sends = [...unlanded.values()].filter((send) => asked.size === 0 || asked.has(shortName(send, view)));
  if (sends.length === 0) return [];
  return [
    `Sent, but not arrived: ${sends.length > listedMax ? tallyText(sends, view) : sends.map(nameOfSend).join(", ")}.`,
  ];
};

/** Names the processes that went on to another step although a write was not durable. */
const unsyncedText = (shown: ReadonlySet<Step>, { events, header }: TraceView): readonly string[] => {
  const last = [...shown].reduce((latest, { event }) => Math.max(latest, event.id), -1);
  return header.nodes.flatMap(({ id: process, name }) => {
    const all = events.filter(({ node }) => node === process);
    const told = (one: TraceEvent, state: string): string => {
      const what = writeText(one, header);
      return `What ${name} wrote at ${numberText(one.at)} ms ${state}${what === "" ? "" : `: ${what}`}.`;
    };
    const stuck = waitingWriteOf({ header, events }, process);
    if (stuck !== undefined)
      return `${told(stuck, "waits for disk space")} Until it is durable, ${name} holds back its outputs.`;
    const write = all.findLast(({ id, kind }) => id <= last && (kind === "disk" || kind === "crash"));
    const wentOn = [...shown].some(
      ({ event }) => event.node === process && event.kind === "deliver" && event.id > (write?.id ?? last),
    );
    return write?.kind === "disk" && write.name === "write" && wentOn ? [told(write, "is not durable yet")] : [];
  });
};

/** The maximum number of marked events, of lies and of messages with certificates that are given in full. */
const inFullMax = 3;
const inFullWidth = 400;

const hasCertificate = (event: TraceEvent, view: TraceView): boolean =>
  labelOf({}, inFullWidth, (writer) => writer.message(event.data ?? view.sendOf(event)?.data)).certificates !== "none";

/** The marked events, lies and messages with certificates whose rows lack the room for their data. */
const inFullText = (shown: ReadonlySet<Step>, { view, marked }: Focus): readonly string[] => {
  const abridged = [...shown]
    .flatMap(({ event, outputs }) => [event, ...outputs].filter(({ id, kind }) => marked.has(id) || kind === "deliver"))
    .sort((one, other) => one.id - other.id)
    .map((event) => ({ event, whole: unabridgedText(event, view, inFullWidth) }))
    .filter(({ event, whole }) => {
      const room = event.kind === "deliver" ? 0 : 2 * eventText(event, view, LABEL_WIDTH).length;
      return whole.length > Math.max(LABEL_WIDTH, room);
    });
  const lastOf = (wanted: (one: (typeof abridged)[number]) => boolean) =>
    abridged
      .filter(wanted)
      .filter(({ whole }, at, all) => all.findIndex((one) => one.whole === whole) === at)
      .slice(-inFullMax);
  const chosen = new Set([
    ...lastOf(({ event }) => marked.has(event.id)),
    ...lastOf(({ event }) => isLie(event, view)),
    ...lastOf(({ event }) => hasCertificate(event, view)),
  ]);
  return abridged
    .filter((one) => chosen.has(one))
    .map(({ event, whole }) => `In full, at ${numberText(event.at)} ms: ${truncate(whole, inFullWidth)}`);
};

/**
 * @param selfMessages The number of messages that are folded into the steps that sent them.
 * @param drawn The text of the rows and of the final state.
 */
export const remarksOf = (
  { shown, idle, crowdedOut }: Choice,
  focus: Focus,
  isLink: IsLink,
  selfMessages: number,
  showsViews: boolean,
  drawn: string,
): readonly string[] => {
  const { view } = focus;
  const tally = (steps: readonly Step[], why: string): readonly string[] => {
    const names = tallyText(
      steps.map(({ event }) => event),
      view,
    );
    return steps.length === 0 ? [] : [`Not shown: ${counted(steps.length, "event")} ${why} (${names}).`];
  };
  return [
    ...(focus.pending === undefined ? [] : ["! marks the request whose obligation stays pending."]),
    ...unsyncedText(shown, view),
    ...inFullText(shown, focus),
    ...legendOf(shown, view, drawn),
    ...twinsText(view),
    ...(selfMessages === 0
      ? []
      : [`The rows include the effects of ${counted(selfMessages, "message")} of a process to itself.`]),
    ...underWayText(shown, view, isLink),
    ...tally(idle, `without effect on the ${showsViews ? "tables below" : "protocol"}`),
    ...tally(crowdedOut, "for lack of room, mostly repetitions"),
  ];
};

/** The characters that an excerpt shows on either side of its value. */
const excerptReach = 40;

/** Quotes the values that the verdict names but `drawn` lacks, because a label or the lack of room has cut them. */
export const cutValuesOf = (
  { values }: Named,
  drawn: string,
  steps: readonly Step[],
  view: TraceView,
): readonly string[] =>
  values.flatMap(({ text, isIn, placeIn }) => {
    if (isIn(drawn)) return [];
    const sources = steps.flatMap((step) =>
      [step.event, ...step.outputs].map((event) => ({
        ...step,
        event,
        outputs: [],
        changes: event === step.event ? step.changes : [],
      })),
    );
    const sourceOf = (part: Step): string | undefined => [...textsOf(part, view), ...dataOf(part)].find(isIn);
    const step = sources.find((one) => sourceOf(one) !== undefined);
    if (step === undefined) return [];
    const source = sourceOf(step)!;
    const from = Math.max(0, placeIn(source) - excerptReach);
    const to = placeIn(source) + text.length + excerptReach;
    const excerpt = `${from > 0 ? "…" : ""}${source.slice(from, to)}${to < source.length ? "…" : ""}`;
    const { node, at } = step.event;
    const where = `${shortName(step.event, view)} at ${node === undefined ? "" : `${view.nameOf(node)}, `}${numberText(at)} ms`;
    return oneLine(`The verdict's ${/^[\d.]+$/.test(text) ? text : `"${text}"`} is in ${where}: ${excerpt}`);
  });
