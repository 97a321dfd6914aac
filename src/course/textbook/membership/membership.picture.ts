import type { TraceEvent } from "../../../model/index.ts";
import type { Picture } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { beliefText, statusTones, swimViews } from "./swim.views.ts";
import type { Belief, MemberStatus, Swim, SwimMessage } from "./swim-types.ts";

const lanes = ["Ann", "Bob", "Cem"];

/** The member that the lesson is about. The picture shows what the others believe about this member. */
export const followed = 2;

const kindNames = { sync: "join", list: "my list", ping: "ping", "ping-req": "please ping Cem", ack: "ack" } as const;

export const newsIn = ({ data }: TraceEvent): Belief | undefined =>
  (data as SwimMessage).gossip?.find(([node]) => node === followed);

const beliefOf = ({ kind, name, data }: TraceEvent): Belief | undefined => {
  const [node, incarnation] = kind === "answer" ? (data as [number, number]) : [];
  return node === followed ? [node, name as MemberStatus, incarnation!] : undefined;
};

const suspicionTimers = ({ timers, nowMs }: Snapshot): readonly StateView[] => {
  const rows = timers
    .filter(({ name }) => name === "suspicion")
    .map(({ node, setAtMs, dueAtMs }) => ({
      name: lanes[node]!,
      text: `${Math.round(dueAtMs - nowMs)} ms left`,
      tone: statusTones.suspect,
      share: (dueAtMs - nowMs) / (dueAtMs - setAtMs),
    }));
  return rows.length === 0 ? [] : [{ kind: "bars", title: "Time for Cem to refute", rows }];
};

/**
 * If one of the last two messages says “alive” to a member that believed otherwise, shows which of the two beliefs the
 * member keeps.
 */
const lastConflict = ({ events, state, atFault }: Snapshot): readonly StateView[] => {
  const heldBefore = ({ node, id }: TraceEvent): Belief | undefined =>
    events
      .filter((one) => one.node === node && one.id < id)
      .map(beliefOf)
      .findLast((one) => one !== undefined);
  const conflicts = events
    .filter(({ kind }) => kind === "deliver")
    .slice(-2)
    .map((event) => ({ event, news: newsIn(event), held: heldBefore(event) }));
  const found = conflicts.find(
    ({ news, held }) => news !== undefined && held !== undefined && news[1] === "alive" && held[1] !== "alive",
  );
  if (found === undefined) return [];
  const kept = state<Swim["state"]>(found.event.node!, "").list.get(followed)!;
  const lines = [
    { text: `believed: ${beliefText(found.held!)}` },
    { text: `received: ${beliefText(found.news!)}` },
    { text: `keeps: ${beliefText(kept)}`, tone: atFault.size > 0 ? "bad" : statusTones[kept[1]] },
  ] as const;
  return [{ kind: "lines", title: `${lanes[found.event.node!]} compares`, lines }];
};

/** Draws three members, and what they believe about the last. */
export const membershipPicture: Picture = {
  lanes,
  place: () => ({ as: "server" }),
  legend:
    "Of the news in a message, its label shows only that about Cem. #0 and #1 are incarnation numbers: versions of a member's status.",
  message: (send) => {
    const { kind } = send.data as SwimMessage;
    const news = newsIn(send);
    const isProbeOfFollowed =
      kind === "ping-req" || (kind === "ping" && send.peer === followed && news?.[1] === "alive");
    if (news === undefined || isProbeOfFollowed) return { text: kindNames[kind], tone: "plain" };
    return { text: `${kindNames[kind]}: Cem ${beliefText(news)}`, tone: statusTones[news[1]] };
  },
  event: (event, before) => {
    const belief = beliefOf(event);
    if (belief === undefined || /boot|recover/.test(before.find(({ id }) => id === event.cause)!.kind)) return null;
    return { text: `Cem is ${beliefText(belief)}`, tone: statusTones[belief[1]] };
  },
  views: (snapshot) => [
    ...swimViews({ ...snapshot, names: lanes }),
    ...suspicionTimers(snapshot),
    ...lastConflict(snapshot),
  ],
};
