import type { Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import { hueOf, type Snapshot, type StateView, type Tone } from "../../simulate/index.ts";
import { type Positions, placementOf, serverNames, storedKeys } from "./key-routing.setup.ts";
import type { KeyRouting, RoutingMessage } from "./key-routing.ts";

export const keysAt = (server: number, { state }: Snapshot): readonly number[] =>
  state<KeyRouting["state"]>(server, "").keys.toSorted((one, other) => one - other);

export const hasGrown = (events: readonly TraceEvent[]): boolean => events.some(({ name }) => name === "addServer");

/** The messages of one kind that were sent. */
export const sendsOf = (kind: RoutingMessage["kind"], { events }: Snapshot): readonly TraceEvent[] =>
  events.filter((event) => event.kind === "send" && (event.data as RoutingMessage).kind === kind);

/** A key keeps the colour of its first server, so that moved keys stand out. */
export const toneOfKey = (key: number, positions: Positions): Tone => hueOf(placementOf(positions)(key, 3) + 1);

const ringView = (positions: readonly number[], servers: number): StateView => {
  const sorted = positions.slice(0, servers).toSorted((one, other) => one - other);
  const rows = sorted.map((position, at) => {
    const [server, first] = [positions.indexOf(position), (sorted[at - 1] ?? -1) + 1];
    const name = `${serverNames[server]} at ${position}`;
    return {
      name,
      text: `hashes ${first} to ${position}`,
      tone: hueOf(server + 1),
      share: (position - first + 1) / 100,
    };
  });
  return { kind: "bars", title: "Each server's arc of the ring", rows };
};

const loadView = (snapshot: Snapshot, names: readonly string[]): readonly StateView[] => {
  const answers = sendsOf("found", snapshot);
  const rows = names.map((name, server) => {
    const count = answers.filter(({ node }) => node === server).length;
    return { name, text: `${count}`, tone: hueOf(server + 1), share: count / answers.length };
  });
  return answers.length < 4 ? [] : [{ kind: "bars", title: "Lookups served", rows }];
};

export const shardingPicture = (positions: Positions): Picture => ({
  lanes: ["client", ...serverNames],
  processes: [serverNames.length, ...serverNames.keys()],
  legend: `Each key is shown as its hash, from 0 to 99, in the colour of its first server. ${
    positions === undefined
      ? "Remainder 0 means server A, 1 means B, and so on."
      : "A key belongs to the next server on the ring."
  }`,
  message: ({ data }) => {
    const message = data as RoutingMessage;
    if (message.kind === "grown") return { text: "D joins", tone: "plain" };
    const { kind, key } = message;
    if (kind === "missing") return { text: `no ${key} here`, tone: "plain" };
    return { text: { get: `get ${key}`, found: `has ${key}`, move: `${key}` }[kind], tone: toneOfKey(key, positions) };
  },
  event: ({ kind, name, data }, before) => {
    if (kind !== "call" && kind !== "answer") return null;
    if (name === "addServer") return { text: "adds D", tone: hueOf(4) };
    const [key] = data as [number];
    const tone = toneOfKey(key, positions);
    if (kind === "answer") return { text: `${name === "found" ? "finds" : "misses"} ${key}`, tone };
    const servers = hasGrown(before) ? 4 : 3;
    const owner = placementOf(positions)(key, servers);
    return {
      text: positions === undefined ? `${key} mod ${servers} = ${owner}` : `${key} → ${serverNames[owner]}`,
      tone,
    };
  },
  role: (lane, { events }) => (lane === serverNames.length && !hasGrown(events) ? { text: "spare" } : null),
  views: (snapshot) => {
    const names = serverNames.slice(0, hasGrown(snapshot.events) ? 4 : 3);
    const rows = names.map((name, server) => ({
      name,
      items: keysAt(server, snapshot).map((key) => ({ text: `${key}`, tone: toneOfKey(key, positions) })),
    }));
    const moved = sendsOf("move", snapshot).length;
    const title = moved === 0 ? "The keys of each server" : `${moved} of ${storedKeys.length} keys moved`;
    const ring = positions === undefined ? [] : [ringView(positions, names.length)];
    return [{ kind: "lists", title, rows }, ...ring, ...loadView(snapshot, names)];
  },
});
