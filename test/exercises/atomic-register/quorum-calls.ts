// ABD on top of one quorum call, which offers a version to all replicas and returns the newest one of a majority.
import { type Bound, type Links, type Module, majorityOf, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "atomic-register";

interface Register extends Port {
  readonly requests: { readonly read: () => void; readonly write: (value: string) => void };
  readonly indications: { readonly readReturn: (value: string | null) => void; readonly writeReturn: () => void };
}

interface Version {
  readonly counter: number;
  readonly writer: NodeId;
  readonly value: string | null;
}

/** One call is pending at a time. A call without a version only queries. */
interface QuorumCalls extends Port {
  readonly requests: { readonly call: (offered: Version | null) => void };
  readonly indications: { readonly returned: (newest: Version) => void };
}

type Message =
  | { readonly kind: "call"; readonly id: number; readonly offered: Version | null }
  | { readonly kind: "reply"; readonly id: number; readonly stored: Version };

type Operation =
  | { readonly kind: "idle" }
  | { readonly kind: "read-query" }
  | { readonly kind: "read-store"; readonly value: string | null }
  | { readonly kind: "write-query"; readonly value: string }
  | { readonly kind: "write-store" };

const newer = (a: Version, b: Version): Version => {
  if (a.counter !== b.counter) return a.counter > b.counter ? a : b;
  return a.writer > b.writer ? a : b;
};

const quorumCalls: Module<{
  provides: QuorumCalls;
  uses: { links: Links<Message> };
  state: { stored: Version; id: number; replies: Map<NodeId, Version> | null };
}> = {
  name: "quorum calls",
  source: "my solution",
  init: () => ({ stored: { counter: 0, writer: 0, value: null }, id: 0, replies: null }),
  upon: {
    request: {
      call(s, io, offered) {
        s.id += 1;
        s.replies = new Map();
        for (const node of io.nodes) io.links.send(node, { kind: "call", id: s.id, offered });
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (message.kind === "call") {
          if (message.offered !== null) s.stored = newer(s.stored, message.offered);
          io.links.send(from, { kind: "reply", id: message.id, stored: s.stored });
          return;
        }
        if (s.replies === null || message.id !== s.id) return;
        s.replies.set(from, message.stored);
        if (s.replies.size < majorityOf(io.nodes.length)) return;
        const newest = [...s.replies.values()].reduce(newer);
        s.replies = null;
        io.up.returned(newest);
      },
    },
  },
};

const atomicRegister: Module<{
  provides: Register;
  uses: { quorum: QuorumCalls };
  state: { operation: Operation };
}> = {
  name: "atomic register",
  source: "my solution",
  init: () => ({ operation: { kind: "idle" } }),
  upon: {
    request: {
      write(s, io, value) {
        s.operation = { kind: "write-query", value };
        io.quorum.call(null);
      },
      read(s, io) {
        s.operation = { kind: "read-query" };
        io.quorum.call(null);
      },
    },
    quorum: {
      returned(s, io, newest) {
        const { operation } = s;
        switch (operation.kind) {
          case "read-query":
            s.operation = { kind: "read-store", value: newest.value };
            io.quorum.call(newest);
            break;
          case "read-store":
            s.operation = { kind: "idle" };
            io.up.readReturn(operation.value);
            break;
          case "write-query":
            s.operation = { kind: "write-store" };
            io.quorum.call({ counter: newest.counter + 1, writer: io.self, value: operation.value });
            break;
          case "write-store":
            s.operation = { kind: "idle" };
            io.up.writeReturn();
            break;
        }
      },
    },
  },
};

export const protocol: Bound<Register> = stack(atomicRegister, { quorum: stack(quorumCalls, { links: network() }) });
