import type { TraceEvent } from "../../../model/index.ts";
import { type Picture, type Sketch, withSketch } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type RingView, type Snapshot, type StateView, type Tone } from "../../../tools/simulator/index.ts";
import { type Positions, placementOf, ringSize, serverNames, sharesOf, storedKeys } from "./key-routing.setup.ts";
import type { KeyRouting, RoutingMessage } from "./key-routing.ts";
import { shardsSketch } from "./shards.picture.ts";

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

const movedKeys = (snapshot: Snapshot): readonly number[] =>
  sendsOf("move", snapshot).map(({ data }) => (data as { readonly key: number }).key);

/** Keys at the wrong server would give away a question, so they are marked only after a lookup has missed. */
const moduloSketch = (snapshot: Snapshot): Omit<Sketch, "kind"> => {
  const servers = serversIn(snapshot.events);
  const moved = movedKeys(snapshot);
  const hasMissed = sendsOf("missing", snapshot).length > 0;
  const keys = storedKeys.map((key) => {
    const holder = holderOf(key, snapshot);
    const owner = key % servers;
    const soughtAt = hasMissed && moved.length === 0 && holder !== owner ? owner : undefined;
    return { key, holder, soughtAt, tone: toneOfKey(key, undefined), hasMoved: moved.includes(key) };
  });
  return shardsSketch(
    moved.length === 0 ? `A key belongs to hash mod ${servers}` : movedText(moved.length),
    servers,
    keys,
  );
};

const ringView = (positions: NonNullable<Positions>, showsPlan: boolean, snapshot: Snapshot): RingView => {
  const servers = serversIn(snapshot.events);
  const moved = movedKeys(snapshot);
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

const pictureOf = (positions: Positions, showsPlan: boolean): Picture => ({
  lanes: ["client", ...serverNames],
  main: "state",
  place: (lane) => ({ as: lane === "client" ? "phone" : "server" }),
  processes: [serverNames.length, ...serverNames.keys()],
  legend: `Each key is shown as its hash, from 0 to 99, in the colour of its first server. ${
    positions === undefined
      ? "A key that has moved is filled."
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
    if (positions === undefined) return [];
    return [ringView(positions, showsPlan, snapshot), ...(showsPlan ? [sharesView(positions, snapshot)] : [])];
  },
});

/** With `showsPlan`, the ring shows where D will join, and bars show what that does to the shares. */
export const shardingPicture = (positions: Positions, showsPlan = false): Picture =>
  positions === undefined ? withSketch(pictureOf(positions, showsPlan), moduloSketch) : pictureOf(positions, showsPlan);
