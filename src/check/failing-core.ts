/*
 * Shrinks a failing history to a small counterexample. Two steps make a history easier to satisfy: removing a read-only
 * operation, and making a write optional. If the history still fails after such a step, the original fails too. Delta
 * debugging applies as many of these steps as it can.
 */

/** A part of a history that has no legal order. Operations and states are represented by their ids. */
export interface Core {
  /** The possible start states. The core fails from each of them. */
  readonly starts: readonly number[];
  /** Operations that a legal order must contain. */
  readonly needed: readonly number[];
  /** Operations that may take effect at any time after their call, or never. Their outputs must still match. */
  readonly loose: readonly number[];
}

/** A legal order that covers as much of a core as possible. */
export interface Best {
  readonly start: number;
  readonly order: readonly number[];
  /** The state after the last operation of `order`. */
  readonly state: number;
}

/** `complete` is false if the budget ran out, so that more items may be removable. */
interface Shed {
  readonly shed: ReadonlySet<number>;
  readonly complete: boolean;
}

/**
 * Delta debugging (Zeller and Hildebrandt 2002): removes items in chunks of decreasing size, down to single items,
 * while the rest still fails. `stillFails` receives the set of removed items. If it returns `undefined` (undecided),
 * the chunk is kept. Stops early when `isExhausted` returns true.
 */
export const shedWhileFailing = (
  items: readonly number[],
  stillFails: (shed: ReadonlySet<number>) => boolean | undefined,
  isSpent: () => boolean = () => false,
): Shed => {
  let shed: ReadonlySet<number> = new Set();
  let complete = true;
  for (let size = items.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    const kept = items.filter((item) => !shed.has(item));
    for (let at = 0; at < kept.length; at += size) {
      // Stop at once: even an attempt that gives up immediately has to build its set.
      if (isSpent()) return { shed, complete: false };
      const attempt = new Set([...shed, ...kept.slice(at, at + size)]);
      const fails = stillFails(attempt);
      if (fails === true) shed = attempt;
      else if (fails === undefined && size === 1) complete = false;
    }
  }
  return { shed, complete };
};

/** Removes operations from a core. This cannot introduce a failure, provided that they are read-only. */
export const without = ({ starts, needed, loose }: Core, shed: ReadonlySet<number>): Core => ({
  starts,
  needed: needed.filter((member) => !shed.has(member)),
  loose: loose.filter((member) => !shed.has(member)),
});

/** Makes some operations of a core optional. This cannot introduce a failure. */
export const loosen = ({ starts, needed, loose }: Core, some: ReadonlySet<number>): Core => ({
  starts,
  needed: needed.filter((member) => !some.has(member)),
  loose: [...loose, ...some],
});

/** If a core has more writes than this, they all stay required. */
const loosenedMax = 256;

/** Parameters of `shrinkCore`. */
export interface Reduction {
  /** Operations that must stay in the core. */
  readonly kept: ReadonlySet<number>;
  isReadOnly(member: number): boolean;
  /** Whether a core fails; `undefined` if the budget does not suffice to decide. */
  fails(core: Core): boolean | undefined;
  /** Whether the shrinking budget is used up. */
  isSpent?(): boolean;
}

/** Removes reads, then makes writes optional, while the core still fails. `minimal` means that no such step is left. */
export const smallerCore = (
  core: Core,
  { kept, isReadOnly, fails, isSpent }: Reduction,
): { readonly core: Core; readonly minimal: boolean } => {
  const others = core.needed.filter((member) => !kept.has(member));
  const reads = shedWhileFailing(others.filter(isReadOnly), (some) => fails(without(core, some)), isSpent);
  const fewer = without(core, reads.shed);
  const writes = others.filter((member) => !isReadOnly(member));
  if (writes.length > loosenedMax) return { core: fewer, minimal: false };
  const loosened = shedWhileFailing(writes, (some) => fails(loosen(fewer, some)), isSpent);
  return { core: loosen(fewer, loosened.shed), minimal: reads.complete && loosened.complete };
};

/**
 * Prepares a core for the report. Optional operations that the best order uses become required, so that a read is shown
 * with the write it read from. That restores their real-time constraints and may change the best order, so the step
 * repeats until nothing is added. Returns `undefined` if the budget runs out.
 */
export const shownCore = (
  core: Core,
  bestOf: (core: Core) => Best | undefined,
  keepsTime: (member: number) => boolean,
): { readonly core: Core; readonly best: Best } | undefined => {
  for (let shown = core; ; ) {
    const best = bestOf(shown);
    if (best === undefined) return undefined;
    const loose = new Set(shown.loose);
    const used = new Set(best.order.filter((member) => loose.has(member) && keepsTime(member)));
    if (used.size === 0) return { core: shown, best };
    shown = {
      starts: shown.starts,
      needed: [...shown.needed, ...used],
      loose: shown.loose.filter((member) => !used.has(member)),
    };
  }
};
