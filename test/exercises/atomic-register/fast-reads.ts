import { type Bound, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "atomic-register";

interface Register extends Port {
  readonly requests: { readonly read: () => void; readonly write: (value: string) => void };
  readonly indications: { readonly readReturn: (value: string | null) => void; readonly writeReturn: () => void };
}

type Version = readonly [tag: number, value: string | null];

interface Exchange extends Port {
  readonly requests: { readonly offer: (version: Version) => void };
  readonly indications: { readonly answers: (versions: readonly Version[]) => void };
}

type Message = { readonly kind: "offer" | "answer"; readonly round: number; readonly version: Version };

const none: Version = [0, null];

/** Offers a version to all replicas, and returns what a majority holds afterwards. */
const exchange: Module<{
  provides: Exchange;
  uses: { links: Links<Message> };
  state: { held: Version; round: number; answers: Map<number, Version> };
}> = {
  name: "quorum exchange",
  source: "a solution",
  init: () => ({ held: none, round: 0, answers: new Map() }),
  upon: {
    request: {
      offer(s, io, version) {
        for (const to of io.nodes) io.links.send(to, { kind: "offer", round: s.round, version });
      },
    },
    links: {
      deliver(s, io, from, { kind, round, version }) {
        if (kind === "offer") {
          if (version[0] > s.held[0]) s.held = version;
          return io.links.send(from, { kind: "answer", round, version: s.held });
        }
        if (round !== s.round || s.answers.set(from, version).size <= io.nodes.length / 2) return;
        io.up.answers([...s.answers.values()]);
        s.answers.clear();
        s.round++;
      },
    },
  },
};

/** A read skips its second phase if a majority holds the same version. */
const register: Module<{
  provides: Register;
  uses: { quorum: Exchange };
  state: { phase: "reading" | "writing" | "read" | "written"; value: string | null };
}> = {
  name: "atomic register",
  source: "a solution",
  init: () => ({ phase: "read", value: null }),
  upon: {
    request: {
      read(s, io) {
        s.phase = "reading";
        io.quorum.offer(none);
      },
      write(s, io, value) {
        Object.assign(s, { phase: "writing", value });
        io.quorum.offer(none);
      },
    },
    quorum: {
      answers(s, io, versions) {
        if (s.phase === "read") return io.up.readReturn(s.value);
        if (s.phase === "written") return io.up.writeReturn();
        const [tag, value] = versions.reduce((a, b) => (b[0] > a[0] ? b : a));
        const n = io.nodes.length;
        if (s.phase === "writing") {
          s.phase = "written";
          return io.quorum.offer([tag - (tag % n) + n + io.self, s.value]);
        }
        if (versions.every(([other]) => other === tag)) return io.up.readReturn(value);
        Object.assign(s, { phase: "read", value });
        io.quorum.offer([tag, value]);
      },
    },
  },
};

export const protocol: Bound<Register> = stack(register, { quorum: stack(exchange, { links: network() }) });
