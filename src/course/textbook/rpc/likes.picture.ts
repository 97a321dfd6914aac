import type { TraceEvent } from "../../../model/index.ts";
import { type EventLabel, isReplay, type MessageLabel, type Picture } from "../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import type { AtMostOnceMessage } from "./at-most-once.ts";
import { server } from "./clients.setup.ts";
import type { Remembered } from "./deduplication.ts";
import { type LikesState, likesOf } from "./services.setup.ts";

/** The name of the only client, and the id of its user. */
export const client = "client 1";
export const ann = 1_000_001;

const lanes = ["server", "Ann's phone"];
const counted = (likes: unknown): string => String(likes).replace(/\B(?=\d{3}$)/, ",");

const isAnswer = ({ kind, name }: TraceEvent, ...names: readonly string[]): boolean =>
  kind === "answer" && names.includes(name!);
const argsOf = ({ data }: TraceEvent): readonly number[] => data as number[];

const serverOf = ({ state }: Snapshot) =>
  state<{ readonly service: LikesState; readonly table?: ReadonlyMap<number, Remembered> }>(server, "");

const likesRow = (snapshot: Snapshot) => ({
  name: "likes",
  cells: [
    { text: counted(likesOf(serverOf(snapshot).service)), tone: snapshot.atFault.size > 0 ? "bad" : "purple" } as const,
    {
      text:
        snapshot.events.flatMap((one) => (isAnswer(one, "like", "likeAs") ? counted(argsOf(one)[1]) : [])).at(-1) ??
        "doesn't know",
    },
  ],
});

const silenceMessage = ({ data }: TraceEvent): MessageLabel | null => {
  const m = data as AtMostOnceMessage;
  if (m.kind === "call") return { text: `request ${m.call}`, tone: "blue" };
  return m.kind === "reply" ? { text: `reply ${m.call}`, tone: "teal" } : null;
};

const silenceEvent = (event: TraceEvent, after: readonly TraceEvent[] = []): EventLabel | null => {
  if (event.kind === "call") return { text: `likes post ${argsOf(event)[0]}`, tone: "blue" };
  const sends = (one: TraceEvent): boolean => one.kind === "send" && one.node === event.node && one.at < event.at + 1;
  if (event.kind === "timer" && event.name === "silence" && after.some(sends)) return { text: "retries", tone: "blue" };
  if (isAnswer(event, "executed")) return { text: "stores the like", tone: "purple" };
  if (isAnswer(event, "failed")) return { text: "timeout", tone: "amber" };
  return isAnswer(event, "like") ? { text: "done", tone: "good" } : null;
};

/** What went wrong with a call, which only an observer of the whole run can say. */
const causeOf = (call: number, hasFailed: boolean, { events, isUp }: Snapshot): string => {
  const sends = events.filter(
    ({ kind, data }) => kind === "send" && (data as { readonly call?: number }).call === call,
  );
  const hasEnd = (end: TraceEvent["kind"], { id }: TraceEvent): boolean =>
    events.some(({ kind, cause }) => kind === end && cause === id);
  const lost = sends.find((send) => hasEnd("drop", send));
  if (lost?.name === "node is down") return "crash";
  if (lost !== undefined) return lost.node === server ? "reply lost" : "request lost";
  if (!hasFailed) return "–";
  return !isUp(server) && sends.every(({ node }) => node !== server) ? "crash" : "slow";
};

const isOnItsWay = (call: number, events: readonly TraceEvent[]): boolean =>
  events.some(
    ({ kind, id, node, data }) =>
      kind === "send" &&
      node !== server &&
      (data as { readonly call?: number }).call === call &&
      events.every(({ cause }) => cause !== id),
  );

const outcomes = (snapshot: Snapshot): readonly StateView[] => {
  const { events, isUp, state } = snapshot;
  const queued = isUp(server)
    ? state<{ readonly waiting: readonly { readonly call: number }[] }>(server, "").waiting
    : [];
  const mayBeStored = (call: number): boolean => isOnItsWay(call, events) || queued.some((one) => one.call === call);
  const cellsOf = (call: number): readonly Cell[] => {
    const isStored = events.some((one) => isAnswer(one, "executed") && argsOf(one)[1] === call);
    const end = events.find((one) => isAnswer(one, "like", "failed") && argsOf(one)[0] === call);
    return [
      { text: causeOf(call, end?.name === "failed", snapshot) },
      isStored ? { text: "stored", tone: "purple" } : { text: mayBeStored(call) ? "not yet" : "not stored" },
      end === undefined ? { text: "nothing yet" } : silenceEvent(end)!,
    ];
  };
  const calls = events.flatMap((one) => (one.kind === "call" ? argsOf(one)[0]! : []));
  return [
    {
      kind: "table",
      title: "What happened, and what the phone sees",
      columns: ["fault", "server", "phone"],
      rows: calls.slice(-5).map((call) => ({ name: `request ${call}`, cells: cellsOf(call) })),
    },
  ];
};

/** Draws what became of each call, beside what its client knows. */
export const silencePicture: Picture = {
  lanes,
  legend: "The setup of the connection is not drawn.",
  message: silenceMessage,
  event: (event, _before, after) => silenceEvent(event, after),
  views: outcomes,
};

const retryEvent = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (event.kind === "call")
    return { text: event.name === "like" ? "calls like()" : "calls likeAs(Ann)", tone: "blue" };
  if (event.kind === "timer") {
    const givesUp = after.some((one) => isAnswer(one, "failed") && one.at === event.at);
    return { text: givesUp ? "gives up" : "retries", tone: "amber" };
  }
  if (isAnswer(event, "like", "likeAs")) return { text: `returns ${counted(argsOf(event)[1])}`, tone: "good" };
  const isRepeated =
    event.kind === "send" &&
    event.node === server &&
    before.findLast((one) => one.kind === "deliver" || isAnswer(one, "executed"))?.kind === "deliver";
  if (isRepeated) return { text: "finds the id", tone: "teal" };
  // A restart replays the log. Those effects are not new.
  if (!isAnswer(event, "executed") || isReplay(before)) return null;
  const [, , method] = event.data as [number, number, string];
  return { text: method === "like" ? "adds 1" : "adds Ann", tone: "purple" };
};

const retryViews = (snapshot: Snapshot): readonly StateView[] => {
  const { service, table } = serverOf(snapshot);
  const { upTo, others } = service.users;
  const users = [{ text: `${counted(upTo)} others` }, ...others.map((): Cell => ({ text: "Ann", tone: "purple" }))];
  const saved = [...(table?.values() ?? [])].flatMap(({ answers }) =>
    [...answers].map(([call, known]): Cell => ({ text: `#${call} → ${counted(known?.answer)}`, tone: "teal" })),
  );
  const list = (title: string, name: string, items: readonly Cell[]): readonly StateView[] => [
    { kind: "lists", title, rows: [{ name, items }] },
  ];
  const presses = snapshot.events.filter(({ kind }) => kind === "call");
  return [
    {
      kind: "table",
      title: `Ann has pressed ${["0 times", "once"][presses.length] ?? `${presses.length} times`}, from ${counted(upTo)} likes`,
      columns: lanes,
      rows: [likesRow(snapshot)],
    },
    ...(presses[0]?.name === "likeAs" ? list("The server's set", "liked by", users) : []),
    ...(table === undefined ? [] : list("The server's table", "saved replies", snapshot.isUp(server) ? saved : [])),
  ];
};

/** Draws retries of one call, and the number of likes. */
export const retryPicture: Picture = {
  lanes,
  legend: "“#1” is the id that the phone gave the call. A retry has the same id.",
  message: ({ data }) => {
    const m = data as AtMostOnceMessage;
    if (m.kind === "reply") return { text: `reply #${m.call}: ${counted(m.answer)}`, tone: "teal" };
    return m.kind === "call" ? { text: `request #${m.call}`, tone: "blue" } : null;
  },
  event: retryEvent,
  views: retryViews,
};

const listEvent = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (event.kind === "call") return { text: `calls ${event.name}()`, tone: event.node === 1 ? "blue" : "pink" };
  if (isAnswer(event, "add", "remove")) return { text: "done", tone: "good" };
  if (isAnswer(event, "has")) return { text: argsOf(event)[1] ? "sees milk" : "sees no milk", tone: "pink" };
  if (!isAnswer(event, "executed")) return retryEvent(event, before, after);
  const [, , method] = event.data as [number, number, string];
  return method === "has" || isReplay(before) ? null : { text: `${method}s milk`, tone: "purple" };
};

/** Draws a shopping list to which Ann adds milk, and from which Bob removes it. */
export const listPicture: Picture = {
  lanes: ["Ann's phone", "server", "Bob's phone"],
  processes: [1, server, 2],
  legend: "“#1” is the id that a phone gave its call. A retry has the same id.",
  message: ({ data, node }) => {
    const m = data as AtMostOnceMessage;
    if (m.kind === "reply") return { text: `reply #${m.call}`, tone: "teal" };
    return m.kind === "call" ? { text: `${m.invocation.method} #${m.call}`, tone: node === 1 ? "blue" : "pink" } : null;
  },
  event: listEvent,
  views: ({ state }) => {
    const items = state<{ readonly service: readonly string[] }>(server, "").service;
    const row = { name: "to buy", items: items.map((text): Cell => ({ text, tone: "purple" })) };
    return [{ kind: "lists", title: "The shopping list on the server", rows: [row] }];
  },
};
