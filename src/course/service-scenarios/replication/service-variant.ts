import type { Draw } from "../../../tools/simulator/index.ts";

/**
 * The settings that a run may draw. The first alternative of each draw is the value in a scenario that draws nothing.
 */
export interface Variant {
  readonly calls: number;
  readonly snapshotEvery: number;
  readonly spreadsQueries: boolean;
  readonly crashes: number;
  readonly diskFaults: number;
  readonly syncMsMax: number;
  /**
   * The longest message delay before GST. Long delays end the sessions of the links, and then no leader is elected
   * before GST.
   */
  readonly chaosDelayMsMax: number;
  /**
   * How many times a link sends a message before it ends the session. This applies to the links of clients and of
   * forwarded requests.
   */
  readonly attemptsMax: number;
  /**
   * The share of the scenario's `timeoutMs` that clients wait. With the whole timeout, few calls time out during the
   * faults.
   */
  readonly timeoutShare: number;
}

export const usual: Variant = {
  calls: 3,
  snapshotEvery: 4,
  spreadsQueries: false,
  crashes: 3,
  diskFaults: 1,
  syncMsMax: 10,
  chaosDelayMsMax: 400,
  attemptsMax: 2,
  timeoutShare: 1,
};

const drawCalls = (draw: Draw): Pick<Variant, "calls" | "timeoutShare"> => {
  const calls = draw.pick("calls", [usual.calls, 2, 6, 12]);
  // Shorten the timeout only in runs with few calls. A call that times out may take effect at any later time, and two
  // dozen such calls are too many to check.
  const mayTimeOut = calls <= 6 && draw.chance("short timeout", 0.5);
  return { calls, timeoutShare: mayTimeOut ? 1 / 8 : usual.timeoutShare };
};

export const drawVariant = (draw: Draw): Variant => ({
  ...drawCalls(draw),
  snapshotEvery: draw.pick("commands between two snapshots", [usual.snapshotEvery, 1, 2, 30]),
  spreadsQueries: draw.chance("spreads queries", 0.4),
  crashes: draw.pick("crashes", [usual.crashes, 10]),
  diskFaults: draw.pick("disk faults", [usual.diskFaults, 4]),
  syncMsMax: draw.pick("longest sync", [usual.syncMsMax, 40]),
  chaosDelayMsMax: draw.pick("longest early delay", [usual.chaosDelayMsMax, 30, 30, 60]),
  attemptsMax: draw.pick("attempts of a link", [usual.attemptsMax, 12]),
});
