import { type Bound, type Links, network, type Port, type SystemModel, stack } from "../../../model/index.ts";
import type { Parameters } from "../../../tools/checkers/index.ts";
import {
  type Draw,
  integer,
  numbered,
  type ParameterDefinition,
  type Process,
  type Script,
} from "../../../tools/simulator/index.ts";
import { type ExcludeOnTimeoutRules, excludeOnTimeout, type PerfectFailureDetector } from "../detectors/index.ts";
import { acknowledgedLink } from "../links/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import type { Broadcast } from "./broadcast.ts";
import { bestEffortBroadcast } from "./reliable/best-effort-broadcast.ts";
import { type EagerReliableRules, eagerReliableBroadcast } from "./reliable/eager-reliable-broadcast.ts";

type Integer = ParameterDefinition & { readonly type: "integer" };

/** The parameters shared by all broadcast scenarios. */
export const group = (
  n: number,
  messages: number,
  f: number,
): { readonly n: Integer; readonly messages: Integer; readonly f: Integer } => ({
  n: integer("processes", n, 2, 10),
  messages: integer("messages of each process", messages, 1, 50),
  f: integer("processes that may crash", f, 0, 9),
});

/** `n` processes with the same stack. */
export const processes = <P extends Port>(n: number, one: Bound<P>): readonly Process[] =>
  Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one }));

/** Every process broadcasts the given number of distinct messages at random times. */
export const everybodyBroadcasts =
  (n: number, messages: number, pauseMsMax = 30) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: messages }, (_, at) => ({
        request: "broadcast",
        args: [`m${node}.${at + 1}`],
        afterMs: draw.pause("pause", pauseMsMax),
      })),
    }));

/**
 * The fault window and the liveness timeout, long enough even if every message is slow. A run ends earlier if nothing
 * is pending.
 */
export const timing: { readonly windowMs: number; readonly patienceMs: number } = { windowMs: 150, patienceMs: 20_000 };

/** Perfect links: the network itself if it is reliable, otherwise retransmission until acknowledged. */
export const perfectLinks = <M>({ network: kind }: SystemModel): Bound<Links<M>> =>
  kind === "reliable" ? network() : stack(acknowledgedLink<M>({ retransmitMs: 20 }), { fairLoss: network() });

/** Best-effort broadcast over perfect links. */
export const bestEffort = <M>(model: SystemModel): Bound<Broadcast<M>> =>
  stack(bestEffortBroadcast<M>(), { links: perfectLinks(model) });

/** Eager reliable broadcast over perfect links. */
export const reliable = <M>(model: SystemModel, rules: Partial<EagerReliableRules> = {}): Bound<Broadcast<M>> =>
  stack(eagerReliableBroadcast<M>({ rules }), { bestEffort: bestEffort(model) });

/**
 * A failure detector that is perfect if delays are bounded and no message is lost. Otherwise it is still complete: it
 * sends heartbeats periodically, so it needs no retransmission.
 */
export const detector = (
  settings: Parameters | undefined,
  rules: Partial<ExcludeOnTimeoutRules> = {},
): Bound<PerfectFailureDetector> =>
  stack(excludeOnTimeout({ timeoutMs: 25 * slowdownOf(settings), rules }), { links: network() });
