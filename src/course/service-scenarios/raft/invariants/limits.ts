import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property, type RunSite } from "../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../../textbook/consensus/invariants/stepped.setup.ts";
import {
  type Entry,
  type LogView,
  logAt,
  type Server,
} from "../../../textbook/consensus/raft/invariants/server-view.setup.ts";

type Ids = readonly unknown[];

/** A server's pending work, and the counters that it keeps of that work. */
interface BusyServer extends Server {
  readonly lastApplied: number;
  readonly readsOpen: number;
  readonly toAsk: Ids;
  readonly asked: readonly { readonly ids: Ids }[];
  readonly confirmed: readonly { readonly ids: Ids }[];
  readonly leading: {
    readonly tailBytes: number;
    readonly queuedIds: Ids;
    readonly batches: readonly { readonly ids: Ids }[];
    readonly progress: readonly (Outstanding | null)[];
  } | null;
}

interface Outstanding {
  readonly inflight: readonly { readonly bytes: number }[];
  readonly inflightBytes: number;
}

/** The limits in a server's options, and the size that a command counts for. */
export interface RaftLimits {
  readonly tailEntriesMax: number;
  readonly tailBytesMax: number;
  readonly readsMax: number;
  readonly inflightMessagesMax: number;
  readonly inflightBytesMax: number;
  /** How many bytes a command counts for. */
  readonly bytesOf: (command: never) => number;
}

const sumOf = <T>(list: readonly T[], amountOf: (one: T) => number): number =>
  list.reduce((sum, one) => sum + amountOf(one), 0);

const idsIn = (list: readonly { readonly ids: Ids }[]): number => sumOf(list, ({ ids }) => ids.length);

/** The bytes of the commands that are in the log but not applied yet. */
const tailBytesOf = (server: BusyServer, { first, entries }: LogView, { bytesOf }: RaftLimits): number => {
  const from = Math.max(server.lastApplied, server.lastIncludedIndex) + 1 - first;
  return sumOf(entries.slice(Math.max(0, from)) as (Entry & { readonly command?: never })[], ({ kind, command }) =>
    kind === "command" ? bytesOf(command as never) : 0,
  );
};

const readsOf = ({ toAsk, asked, confirmed, leading }: BusyServer): number =>
  toAsk.length + idsIn(asked) + idsIn(confirmed) + (leading?.queuedIds.length ?? 0) + idsIn(leading?.batches ?? []);

/**
 * The counters with which a server enforces its limits equal what is really pending. A counter that is too high would
 * eventually refuse every request, and one that is too low would disable its limit.
 */
const sumsAreRight = (path: string, limits: RaftLimits): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[] }>({
    id: "SumsAreRight",
    kind: "safety",
    text: "A server's counts of pending proposals, reads and messages are exact.",
    init: ({ nodes }: RunSite) => ({ nodes }),
    inspect({ nodes }, look, report) {
      for (const node of steppedOf(look, nodes)) {
        const server = look.state(node, path) as BusyServer | undefined;
        if (server === undefined) continue;
        const compare = (what: string, counted: number, real: number): void => {
          if (real > 0) report.premise();
          if (counted !== real)
            report.violated(`process ${node} counts ${counted} ${what}, and there are ${real}`, look.event);
        };
        compare("reads", server.readsOpen, readsOf(server));
        if (server.leading === null) continue;
        compare(
          "bytes of entries that are not applied",
          server.leading.tailBytes,
          tailBytesOf(server, logAt(look, node, path), limits),
        );
        for (const progress of server.leading.progress)
          if (progress !== null)
            compare(
              "bytes on their way to a follower",
              progress.inflightBytes,
              sumOf(progress.inflight, ({ bytes }) => bytes),
            );
      }
    },
  });

/** Measures an amount that has a limit. Returns null if the limit does not apply to the server. */
type Measure = (server: BusyServer, log: LogView) => number | null;

/**
 * Checks that an amount grows only while it is below its limit. The premise is that the amount has reached the limit
 * and then dropped below it, while the server kept its term and role.
 */
const limit = (id: string, text: string, path: string, max: number, measure: Measure): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly before: { amount: number; life: string }[] }>({
    id,
    kind: "safety",
    text,
    init: ({ nodes }: RunSite) => ({ nodes, before: nodes.map(() => ({ amount: 0, life: "" })) }),
    on(s, { kind, node }) {
      if (kind === "crash") s.before[node] = { amount: 0, life: "" };
    },
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = look.state(node, path) as BusyServer | undefined;
        const amount = server === undefined ? null : measure(server, logAt(look, node, path));
        if (server === undefined || amount === null) continue;
        const life = `${server.currentTerm} ${server.role}`;
        const before = s.before[node]!;
        s.before[node] = { amount, life };
        if (before.life !== life || before.amount < max) continue;
        if (amount < max) report.premise();
        if (amount > before.amount)
          report.violated(`process ${node} has ${before.amount} of at most ${max}, and takes more`, look.event);
      }
    },
  });

const mostOf = (server: BusyServer, amountOf: (one: Outstanding) => number): number | null =>
  server.leading === null
    ? null
    : Math.max(0, ...server.leading.progress.map((one) => (one === null ? 0 : amountOf(one))));

/**
 * Checks that a server keeps each of its limits. A case counts only when the limit is reached and the amount drops
 * again.
 */
export const raftLimits = (path: string, limits: RaftLimits): readonly AnyProperty[] => [
  sumsAreRight(path, limits),
  limit(
    "TailEntries",
    "A leader takes no command while too many entries are not committed.",
    path,
    limits.tailEntriesMax,
    ({ leading, commitIndex }, { first, entries }) =>
      leading === null ? null : first + entries.length - 1 - commitIndex,
  ),
  limit(
    "TailBytes",
    "A leader takes no command while too many bytes are not applied.",
    path,
    limits.tailBytesMax,
    (server, log) => (server.leading === null ? null : tailBytesOf(server, log, limits)),
  ),
  limit("Reads", "A server takes no read while too many have no answer.", path, limits.readsMax, readsOf),
  limit(
    "InflightMessages",
    "A leader sends a follower no entries while too many messages have no answer.",
    path,
    limits.inflightMessagesMax,
    (server) => mostOf(server, ({ inflight }) => inflight.length),
  ),
  limit(
    "InflightBytes",
    "A leader sends a follower no entries while too many bytes have no answer.",
    path,
    limits.inflightBytesMax,
    (server) => mostOf(server, ({ inflight }) => sumOf(inflight, ({ bytes }) => bytes)),
  ),
];
