import type { IO, Links, Module, NodeId, Port } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";

/** Money on its way. The name identifies it in diagrams and properties; the algorithm does not read it. */
export interface Transfer {
  readonly name: string;
  readonly amount: number;
}

/** A branch of a bank that takes part in one global snapshot, while money keeps moving. */
export interface Bank extends Port {
  readonly requests: {
    /** Sends money to another branch. The balance may become negative. */
    readonly transfer: (to: NodeId, amount: number, name: string) => void;
    /** Starts the snapshot. Several branches may do so. */
    readonly snapshot: () => void;
  };
  readonly indications: {
    readonly credited: (name: string) => void;
    /** The cut passes through this branch now. */
    readonly recorded: (balance: number) => void;
    /** The state of all incoming channels is known. */
    readonly inTransit: (transfers: readonly Transfer[]) => void;
  };
}

/** The rules that known bugs change. */
export interface ChandyLamportRules {
  /** A message crosses the cut if it arrives after the process has recorded its state, and before its channel's marker. */
  readonly crossesCut: (recording: readonly NodeId[], from: NodeId) => boolean;
  /** A marker goes on every outgoing channel, also back to the process that sent the first one. */
  readonly getsMarker: (peer: NodeId, first: NodeId) => boolean;
}

const chandyLamportRules: ChandyLamportRules = {
  crossesCut: (recording, from) => recording.includes(from),
  getsMarker: () => true,
};

interface ChandyLamport {
  provides: Bank;
  uses: { links: Links<{ readonly kind: "marker" } | ({ readonly kind: "transfer" } & Transfer)> };
  state: {
    balance: number;
    hasRecorded: boolean;
    /** The incoming channels whose marker is outstanding. */
    recording: readonly NodeId[];
    inTransit: readonly Transfer[];
  };
}

/**
 * The marker algorithm. On a FIFO channel, the marker separates what was sent before the cut from what was sent after it.
 *
 * Source: Chandy and Lamport 1985, Distributed Snapshots: Determining Global States of Distributed Systems.
 */
export const chandyLamport = (balance: number, rules: Partial<ChandyLamportRules>): Module<ChandyLamport> => {
  const { crossesCut, getsMarker } = { ...chandyLamportRules, ...rules };
  const record = (s: ChandyLamport["state"], io: IO<ChandyLamport>, first: NodeId): void => {
    s.hasRecorded = true;
    s.recording = peersOf(io);
    io.up.recorded(s.balance);
    for (const peer of peersOf(io)) if (getsMarker(peer, first)) io.links.send(peer, { kind: "marker" });
  };
  return {
    name: "Chandy–Lamport",
    source: "Chandy and Lamport 1985",
    marks: ["money in transit"],
    init: () => ({ balance, hasRecorded: false, recording: [], inTransit: [] }),
    upon: {
      request: {
        transfer(s, io, to, amount, name) {
          s.balance -= amount;
          io.links.send(to, { kind: "transfer", name, amount });
        },
        snapshot(s, io) {
          if (!s.hasRecorded) record(s, io, io.self);
        },
      },
      links: {
        deliver(s, io, from, message) {
          if (message.kind === "marker") {
            if (!s.hasRecorded) record(s, io, from);
            s.recording = s.recording.filter((peer) => peer !== from);
            if (s.recording.length === 0) io.up.inTransit(s.inTransit);
            return;
          }
          const { name, amount } = message;
          s.balance += amount;
          io.up.credited(name);
          if (!crossesCut(s.recording, from)) return;
          s.inTransit = [...s.inTransit, { name, amount }];
          io.mark("money in transit");
        },
      },
    },
  };
};
