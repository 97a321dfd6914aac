import type { EventLabel, Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import { hueOf, type Snapshot, type StateView } from "../../simulate/index.ts";

type Texts = { readonly [name: string]: (args: never) => string };

/**
 * Draws one of the small programs. `events` names its requests, timers and indications. The view lists the
 * indications, which are what the program's users see.
 */
const pictureOf = <Message>(legend: string, textOf: (message: Message) => string, events: Texts): Picture => {
  const event = ({ kind, name = "", data }: TraceEvent): EventLabel | null => {
    const tone = kind === "call" ? "blue" : kind === "timer" ? "amber" : "purple";
    const isNamed = ["call", "timer", "answer"].includes(kind) && name in events;
    return isNamed ? { text: events[name]!(data as never), tone } : null;
  };
  const views = (snapshot: Snapshot): readonly StateView[] => {
    const lines = snapshot.events.flatMap((one) => {
      const label = one.kind === "timer" ? null : event(one);
      return label === null ? [] : { text: `${snapshot.names[one.node!]} ${label.text}`, tone: label.tone };
    });
    return [{ kind: "lines", title: "What the programs see", lines: lines.slice(-5) }];
  };
  return {
    legend,
    message: ({ data, node = 0 }) => ({ text: textOf(data as Message), tone: hueOf(2 * node + 1) }),
    event,
    views,
  };
};

export const orderPicture: Picture = pictureOf<{ readonly kind: string }>(
  "“ack” acknowledges the order.",
  ({ kind }) => (kind === "message" ? "order" : "ack"),
  { send: () => "orders", retransmit: () => "times out", deliver: () => "ships" },
);

export const queryPicture: Picture = {
  ...pictureOf<{ readonly kind: string; readonly ids: readonly number[] }>(
    "Time is to scale. The web server is in Frankfurt, and the database in Sydney.",
    ({ kind, ids }) => `${kind === "query" ? "get" : "row"} ${ids.join(", ")}`,
    { load: () => "starts the page", loaded: () => "shows the page" },
  ),
  msPerRow: 83,
  time: (ms) => `${ms - 1} ms`,
};

export const streamPicture: Picture = {
  ...pictureOf<string>("Time is to scale. Acknowledgements are not drawn.", String, {
    deliver: ([, frame]: [number, string]) => `shows ${frame}`,
  }),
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
  },
);

export const addressPicture: Picture = pictureOf<{ readonly kind: string; readonly server?: number }>(
  "DNS is the directory that tells the client where the service is.",
  ({ kind, server }) =>
    ({ lookUp: "where?", address: server === 2 ? "old host" : "new host", register: "here" })[kind] ?? kind,
  { get: () => "asks", timeout: () => "times out", got: () => "gets the page" },
);

export const firewallPicture: Picture = {
  ...pictureOf<{ readonly kind: string; readonly ports?: readonly number[] }>(
    "“{81}” is a list of open ports.",
    ({ kind, ports }) => (ports === undefined ? kind : `${kind === "write" ? "write " : ""}{${ports.join(", ")}}`),
    { open: ([port]: [number]) => `wants ${port}`, allows: ([ports]: [number[]]) => `allows ${ports.join(", ")}` },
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
);

export const bytesPicture: Picture = pictureOf<readonly number[]>(
  "“00 01” is two bytes, in the order in which they travel.",
  (bytes) => bytes.map((byte) => byte.toString(16).padStart(2, "0")).join(" "),
  {
    send: ([, value]: [number, number]) => `sends ${value}`,
    deliver: ([, value]: [number, number]) => `reads ${value}`,
  },
);
