import type { TraceEvent } from "../../../model/index.ts";
import type { EventLabel, Picture } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot, type StateView } from "../../../tools/simulator/index.ts";
import { transferOf } from "../links/latency.picture.ts";

type Texts = { readonly [name: string]: (args: never, after: readonly TraceEvent[]) => string };

/** Draws one of the small programs. `events` names its requests, timers and indications. */
const pictureOf = <Message>(
  legend: string,
  textOf: (message: Message) => string,
  events: Texts,
  view: (snapshot: Snapshot) => StateView,
): Picture => ({
  legend,
  message: ({ data, node = 0 }) => ({ text: textOf(data as Message), tone: hueOf(2 * node + 1) }),
  event: ({ kind, name = "", data }, _before, after): EventLabel | null => {
    const tone = kind === "call" ? "blue" : kind === "timer" ? "amber" : "purple";
    const isNamed = ["call", "timer", "answer"].includes(kind) && name in events;
    return isNamed ? { text: events[name]!(data as never, after), tone } : null;
  },
  views: (snapshot) => [view(snapshot)],
});

/** The arguments of all requests (`call`) or indications (`answer`). */
export const argsOf = <Args>(kind: "call" | "answer", { events }: Snapshot): readonly Args[] =>
  events.flatMap((one) => (one.kind === kind ? [one.data as Args] : []));

const listsOf = (title: string, lists: { readonly [name: string]: readonly unknown[] }): StateView => ({
  kind: "lists",
  title,
  rows: Object.entries(lists).map(([name, all], row) => ({
    name,
    items: all.slice(-6).map((item) => ({ text: String(item), tone: hueOf(row + 1) })),
  })),
});

const budgetOf = (name: string, used: number, limit: number, unit: string): StateView => ({
  kind: "bars",
  title: `The limit is ${limit} ${unit}`,
  rows: [{ name, text: `${used} ${unit}`, share: used / limit, tone: used > limit ? "bad" : "good" }],
});

export const orderPicture: Picture = pictureOf<{ readonly kind: string }>(
  "“ack” acknowledges the order.",
  ({ kind }) => (kind === "message" ? "order" : "ack"),
  {
    send: () => "orders",
    retransmit: (_args, after) => (after.some(({ kind }) => kind === "send") ? "times out" : "forgets it"),
    deliver: () => "ships",
  },
  (snapshot) =>
    listsOf("Who has the order", {
      shop: snapshot.state<{ readonly unacknowledged: readonly unknown[] }>(0, "").unacknowledged.map(() => "order"),
      warehouse: argsOf("answer", snapshot).map(() => "order"),
    }),
);

export const queryPicture: Picture = {
  ...pictureOf<{ readonly kind: string; readonly ids: readonly number[] }>(
    "Time is to scale. The web server is in Frankfurt, and the database in Sydney.",
    ({ kind, ids }) => `${kind === "query" ? "get" : "row"} ${ids.join(", ")}`,
    { load: () => "starts the page", loaded: () => "shows the page" },
    (snapshot) => budgetOf("page", transferOf(snapshot).tookMs, 400, "ms"),
  ),
  msPerRow: 83,
  time: (ms) => `${ms - 1} ms`,
};

const framesView = ({ events }: Snapshot): StateView => {
  const numberOf = ({ data }: TraceEvent): number => Number(String(data).split(" ")[1]);
  const [taken, sent, shown] = ["call", "send", "answer"].map((kind) =>
    events.filter((one) => one.kind === kind && one.data !== "ack"),
  );
  return listsOf("The frames, by number", {
    taken: taken!.map(numberOf),
    "in the queue": sent!.slice(shown!.length).map(numberOf),
    "age when shown": shown!.map((one) => `${numberOf(one)}: ${Math.round(one.at - taken![numberOf(one) - 1]!.at)} ms`),
  });
};

export const streamPicture: Picture = {
  ...pictureOf<string>(
    "Time is to scale. Acknowledgements are not drawn.",
    String,
    { deliver: ([, frame]: [number, string]) => `shows ${frame}` },
    framesView,
  ),
  message: ({ data }) => (data === "ack" ? null : { text: String(data), tone: "blue" }),
  msPerRow: 40,
  time: (ms) => `${ms - 1} ms`,
};

export interface SignedPayment {
  readonly body: { readonly message: { readonly pay: number } };
}

export const paymentPicture: Picture = pictureOf<SignedPayment>(
  "The customer signs each payment.",
  ({ body }) => `pay $${body.message.pay}`,
  {
    send: ([, { pay }]: [number, { pay: number }]) => `pays $${pay}`,
    deliver: ([, { pay }]: [number, { pay: number }]) => `books $${pay}`,
    recorded: () => "records it",
    replay: () => "replays it",
  },
  (snapshot) => {
    const amounts = (kind: "call" | "answer") =>
      argsOf<[number?, { pay: number }?]>(kind, snapshot).flatMap(([, one]) => (one ? `$${one.pay}` : []));
    return listsOf("The customer's account", { paid: amounts("call"), booked: amounts("answer") });
  },
);

export const attackPicture: Picture = {
  ...paymentPicture,
  legend: "The attacker controls a router between the two.",
  lanes: ["customer", "attacker", "bank"],
  processes: [0, 2, 1],
};

export const addressPicture: Picture = pictureOf<{ readonly kind: string; readonly server?: number }>(
  "DNS is the directory that tells the client where the service is.",
  ({ kind, server }) =>
    ({ lookUp: "where?", address: server === 2 ? "old host" : "new host", register: "here" })[kind] ?? kind,
  { get: () => "asks", timeout: () => "times out", got: () => "gets the page" },
  ({ state, names }) => {
    const knownTo = (node: number) =>
      [state<{ readonly server: number | null }>(node, "").server ?? []].flat().map((id) => names[id]);
    return listsOf("The address that each has", { client: knownTo(0), DNS: knownTo(1) });
  },
);

export const firewallPicture: Picture = {
  ...pictureOf<{ readonly kind: string; readonly ports?: readonly number[] }>(
    "“{81}” is a list of open ports.",
    ({ kind, ports }) => (ports === undefined ? kind : `${kind === "write" ? "write " : ""}{${ports.join(", ")}}`),
    { open: ([port]: [number]) => `wants ${port}`, allows: ([ports]: [number[]]) => `allows ${ports.join(", ")}` },
    (snapshot) =>
      listsOf("The firewall's ports", {
        wanted: argsOf("call", snapshot),
        open: snapshot.state<{ readonly ports: readonly number[] }>(0, "").ports,
      }),
  ),
  lanes: ["admin 1", "firewall", "admin 2"],
  processes: [1, 0, 2],
};

export const downloadPicture: Picture = pictureOf<{ readonly kind: string }>(
  "The file never changes.",
  ({ kind }) => kind,
  {
    downloaded: ([bytes]: [number]) => `pays for ${bytes} bytes`,
  },
  (snapshot) =>
    budgetOf(
      "bill",
      argsOf<[number]>("answer", snapshot).reduce((sum, [bytes]) => sum + bytes, 0),
      2_500,
      "bytes",
    ),
);

export const bytesPicture: Picture = pictureOf<readonly number[]>(
  "“00 01” is two bytes, in the order in which they travel.",
  (bytes) => bytes.map((byte) => byte.toString(16).padStart(2, "0")).join(" "),
  {
    send: ([, value]: [number, number]) => `sends ${value}`,
    deliver: ([, value]: [number, number]) => `reads ${value}`,
  },
  (snapshot) => {
    const sumOf = (kind: "call" | "answer") =>
      argsOf<[number, number]>(kind, snapshot)
        .slice(-1)
        .map(([, value]) => `${value >> 8} × 256 + ${value & 0xff} = ${value}`);
    return listsOf("High byte × 256 + low byte", { laptop: sumOf("call"), server: sumOf("answer") });
  },
);
