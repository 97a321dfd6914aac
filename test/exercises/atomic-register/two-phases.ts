import { type Bound, type IO, type Links, type Module, majorityOf, network, type Port, stack } from "quorate";

export const exercise = "atomic-register";

interface Register extends Port {
  readonly requests: { readonly read: () => void; readonly write: (value: string) => void };
  readonly indications: { readonly readReturn: (value: string | null) => void; readonly writeReturn: () => void };
}

interface Version {
  readonly time: number;
  readonly writer: number;
  readonly value: string | null;
}

type Message =
  | { readonly kind: "query" | "ack"; readonly id: number }
  | { readonly kind: "found" | "store"; readonly id: number; readonly version: Version };

type Spec = {
  provides: Register;
  uses: { links: Links<Message> };
  state: { stored: Version; id: number; writing: string | null; best: Version; replies: number };
};

const initial: Version = { time: 0, writer: 0, value: null };

const newer = (a: Version, b: Version): Version =>
  b.time > a.time || (b.time === a.time && b.writer > a.writer) ? b : a;

const begin = (s: Spec["state"], io: IO<Spec>, writing: string | null): void => {
  Object.assign(s, { id: s.id + 1, writing, best: initial, replies: 0 });
  for (const to of io.nodes) io.links.send(to, { kind: "query", id: s.id });
};

const impose = (s: Spec["state"], io: IO<Spec>): void => {
  if (s.writing !== null) s.best = { time: s.best.time + 1, writer: io.self, value: s.writing };
  Object.assign(s, { id: s.id + 1, replies: 0 });
  for (const to of io.nodes) io.links.send(to, { kind: "store", id: s.id, version: s.best });
};

/** Attiya, Bar-Noy and Dolev: ask a majority, then store at a majority. */
const register: Module<Spec> = {
  name: "atomic register",
  source: "a solution",
  init: () => ({ stored: initial, id: 0, writing: null, best: initial, replies: 0 }),
  upon: {
    request: { read: (s, io) => begin(s, io, null), write: begin },
    links: {
      deliver(s, io, from, message) {
        const { id } = message;
        if (message.kind === "query") return io.links.send(from, { kind: "found", id, version: s.stored });
        if (message.kind === "store") {
          s.stored = newer(s.stored, message.version);
          return io.links.send(from, { kind: "ack", id });
        }
        if (id !== s.id) return;
        if (message.kind === "found") s.best = newer(s.best, message.version);
        if (++s.replies !== majorityOf(io.nodes.length)) return;
        if (message.kind === "found") impose(s, io);
        else if (s.writing === null) io.up.readReturn(s.best.value);
        else io.up.writeReturn();
      },
    },
  },
};

export const protocol: Bound<Register> = stack(register, { links: network() });
