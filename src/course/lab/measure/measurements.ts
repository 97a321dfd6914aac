import { gossipCurve, gossipResidue, rumourCurve } from "./gossip.ts";
import type { Measurement } from "./measurement.ts";
import { noReplyViews } from "./no-reply.ts";
import { rebalancing, shardedThroughput } from "./sharding.ts";
import { packetLoss, roundTrips, throughputCurve } from "./transfer.ts";
import { lastMessenger, messengersCurve } from "./two-generals.ts";

/** What `quorate measure` offers. */
export const measurements: readonly Measurement[] = [
  // In the order of the course.
  throughputCurve,
  packetLoss,
  roundTrips,
  noReplyViews,
  messengersCurve,
  lastMessenger,
  gossipCurve,
  rumourCurve,
  gossipResidue,
  shardedThroughput,
  rebalancing,
];
