import {
  type IO,
  kindsOf,
  type Links,
  type Module,
  type NodeId,
  type Port,
  wholeNumber,
} from "../../../../model/index.ts";
import { faultyMax } from "./blocks.ts";

/** Brings the correct replicas into the same view for long enough. Safety does not depend on it. */
export interface Pacemaker extends Port {
  readonly requests: {
    /** The views before this one are over. */
    readonly advance: (view: number) => void;
    /** A block was committed, so the timeout is long enough. */
    readonly resetTimeout: () => void;
  };
  readonly indications: {
    /** Views only increase, and some may be skipped. */
    readonly enter: (view: number) => void;
  };
}

/** The sender has given up on all views before this one. */
export interface ViewWish {
  readonly kind: "wish";
  readonly view: number;
}

/** What a pacemaker keeps and uses. */
export interface PacemakerSpec {
  provides: Pacemaker;
  uses: { links: Links<ViewWish> };
  state: { view: number; failedViews: number; wishes: Map<NodeId, number> };
  timers: { timeout: [] };
}

/** Options of a pacemaker. */
export interface PacemakerOptions {
  /**
   * The initial timeout of a view. Each view that fails makes the timeout longer by half of this value, until a block
   * is committed.
   */
  readonly viewTimeoutMs?: number;
  readonly bug?: "wishes-only-once";
}

const isWish = kindsOf<ViewWish>({ wish: { view: wholeNumber } });

/**
 * A replica that times out sends a wish for the next view, and enters that view once n − f replicas have wished for it.
 * It also joins a wish that f + 1 replicas have sent, since one of them is correct. So liars can neither end a view nor
 * leave a correct replica behind.
 *
 * Source: Bravo, Chockler, Gotsman 2020, Making Byzantine Consensus Live.
 */
export const pacemaker = ({ viewTimeoutMs = 80, bug }: PacemakerOptions = {}): Module<PacemakerSpec> => {
  type State = PacemakerSpec["state"];
  type Io = IO<PacemakerSpec>;
  const ownWish = (s: State, io: Io): number => s.wishes.get(io.self) ?? 0;
  const wishedBy = (s: State, count: number): number => [...s.wishes.values()].sort((a, b) => b - a)[count - 1] ?? 0;
  const wish = (s: State, io: Io, view: number): void => {
    s.wishes.set(io.self, view);
    for (const node of io.nodes) if (node !== io.self) io.links.send(node, { kind: "wish", view });
  };
  const advance = (s: State, io: Io, view: number): void => {
    if (view <= s.view) return;
    s.view = view;
    io.timers.timeout.set(viewTimeoutMs * (1 + s.failedViews / 2));
    io.up.enter(view);
  };
  return {
    name: "pacemaker",
    source: "Bravo, Chockler, Gotsman 2020, Making Byzantine Consensus Live",
    marks: ["a view times out"],
    init: () => ({ view: 0, failedViews: 0, wishes: new Map() }),
    whenever(s, io) {
      const f = faultyMax(io.nodes.length);
      if (wishedBy(s, f + 1) > ownWish(s, io)) wish(s, io, wishedBy(s, f + 1));
      const next = wishedBy(s, io.nodes.length - f);
      if (next <= s.view) return;
      io.mark("a view times out");
      s.failedViews++;
      advance(s, io, next);
    },
    upon: {
      request: {
        advance,
        resetTimeout(s) {
          s.failedViews = 0;
        },
      },
      links: {
        deliver(s, io, from, m) {
          if (io.nodes.includes(from) && isWish(m)) s.wishes.set(from, Math.max(m.view, s.wishes.get(from) ?? 0));
        },
      },
      timer: {
        timeout(s, io) {
          wish(s, io, Math.max(s.view + 1, ownWish(s, io)));
          io.timers.timeout.set(viewTimeoutMs / 2);
          if (bug === "wishes-only-once") io.timers.timeout.cancel();
        },
      },
    },
  };
};
