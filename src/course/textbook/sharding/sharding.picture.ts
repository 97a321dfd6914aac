import type { TraceEvent } from "../../../model/index.ts";
import type { Picture } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type RingView, type Snapshot, type StateView, type Tone } from "../../../tools/simulator/index.ts";
import { type Positions, placementOf, ringSize, serverNames, sharesOf, storedKeys } from "./key-routing.setup.ts";
import type { KeyRouting, RoutingMessage } from "./key-routing.ts";

export const keysAt = (server: number, { state }: Snapshot): readonly number[] =>
  state<KeyRouting["state"]>(server, "").keys.toSorted((one, other) => one - other);

/** The number of servers, as the client knows it. */
export const serversIn = (events: readonly TraceEvent[]): number =>
  (events.find(({ name }) => name === "resize")?.data as [number] | undefined)?.[0] ?? 3;

/** The messages of one kind that were sent. */
export const sendsOf = (kind: RoutingMessage["kind"], { events }: Snapshot): readonly TraceEvent[] =>
  events.filter((event) => event.kind === "send" && (event.data as RoutingMessage).kind === kind);

/** A key keeps the colour of its first server, so that moved keys stand out. */
export const toneOfKey = (key: number, positions: Positions): Tone => hueOf(placementOf(positions)(key, 3) + 1);

const movedText = (count: number): string => `${count} of ${storedKeys.length} keys moved`;

/** The server that stores a key, or −1 while the key travels. */
export const holderOf = (key: number, snapshot: Snapshot): number =>
  serverNames.findIndex((_, server) => keysAt(server, snapshot).includes(key));

const ringView = (positions: NonNullable<Positions>, showsPlan: boolean, snapshot: Snapshot): RingView => {
  const servers = serversIn(snapshot.events);
  const moved = sendsOf("move", snapshot).map(({ data }) => (data as { readonly key: number }).key);
  return {
    kind: "ring",
    title: moved.length === 0 ? "The ring of hashes, 0 to 99" : movedText(moved.length),
    size: ringSize,
    nodes: positions
      .slice(0, showsPlan && servers === 3 ? 4 : servers)
      .flatMap((own, server) =>
        own.map((at) => ({ text: serverNames[server]!, tone: hueOf(server + 1), at, isPlanned: server >= servers })),
      ),
    items: storedKeys.map((key) => {
      const holder = holderOf(key, snapshot);
      const place =
        holder < 0 ? { detail: "moving" } : { detail: `on ${serverNames[holder]}`, tone: hueOf(holder + 1) };
      return { text: `${key}`, ...place, at: key, isFilled: moved.includes(key) };
    }),
  };
};

const sharesView = (positions: NonNullable<Positions>, { events }: Snapshot): StateView => {
  const servers = serversIn(events) === 2 ? 2 : 4;
  const before = sharesOf(positions, 3);
  const rows = sharesOf(positions, servers).map((percent, server) => ({
    name: serverNames[server]!,
    text: `${before[server]}% → ${percent}%`,
    tone: hueOf(server + 1),
    share: percent / (200 / servers),
  }));
  return { kind: "bars", title: `Shares of the ring when ${servers === 2 ? "C leaves" : "D joins"}`, rows };
};

const loadView = (snapshot: Snapshot, names: readonly string[]): readonly StateView[] => {
  const answers = sendsOf("found", snapshot);
  const rows = names.map((name, server) => {
    const count = answers.filter(({ node }) => node === server).length;
    return { name, text: `${count}`, tone: hueOf(server + 1), share: count / answers.length };
  });
  return answers.length < 4 ? [] : [{ kind: "bars", title: "Lookups served", rows }];
};

/** With `showsPlan`, the ring shows where D will join, and bars show what that does to the shares. */
export const shardingPicture = (positions: Positions, showsPlan = false): Picture => ({
  lanes: ["client", ...serverNames],
  main: "state",
  processes: [serverNames.length, ...serverNames.keys()],
  legend: `Each key is shown as its hash, from 0 to 99, in the colour of its first server. ${
    positions === undefined
      ? "Remainder 0 means server A, 1 means B, and so on."
      : "On the ring, a key belongs to the next server clockwise. A key that has moved is filled with its new server's colour."
  }`,
  message: ({ data }) => {
    const message = data as RoutingMessage;
    if (message.kind === "resized") return { text: message.servers > 3 ? "D joins" : "C leaves", tone: "plain" };
    const { kind, key } = message;
    if (kind === "missing") return { text: `no ${key} here`, tone: "plain" };
    return { text: { get: `get ${key}`, found: `has ${key}`, move: `${key}` }[kind], tone: toneOfKey(key, positions) };
  },
  event: ({ kind, name, data }, before) => {
    if (kind !== "call" && kind !== "answer") return null;
    const [key] = data as [number];
    if (name === "resize") return key > 3 ? { text: "adds D", tone: hueOf(4) } : { text: "removes C", tone: hueOf(3) };
    const tone = toneOfKey(key, positions);
    if (kind === "answer") return { text: `${name === "found" ? "finds" : "misses"} ${key}`, tone };
    const servers = serversIn(before);
    const owner = placementOf(positions)(key, servers);
    return {
      text: positions === undefined ? `${key} mod ${servers} = ${owner}` : `${key} → ${serverNames[owner]}`,
      tone,
    };
  },
  role: (lane, { events }) =>
    lane > serversIn(events) ? { text: lane === serverNames.length ? "spare" : "removed" } : null,
  views: (snapshot) => {
    const names = serverNames.slice(0, Math.max(3, serversIn(snapshot.events)));
    if (positions !== undefined)
      return [
        ringView(positions, showsPlan, snapshot),
        ...(showsPlan ? [sharesView(positions, snapshot)] : []),
        ...loadView(snapshot, names),
      ];
    const rows = names.map((name, server) => ({
      name,
      items: keysAt(server, snapshot).map((key) => ({ text: `${key}`, tone: toneOfKey(key, positions) })),
    }));
    const moved = sendsOf("move", snapshot).length;
    const title = moved === 0 ? "The keys of each server" : movedText(moved);
    return [{ kind: "lists", title, rows }, ...loadView(snapshot, names)];
  },
});
