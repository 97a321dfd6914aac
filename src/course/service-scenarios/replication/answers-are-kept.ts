import type { NodeId } from "../../../model/index.ts";
import type { Host } from "../../../service/replication/apply/host-options.ts";
import type { End, Entry } from "../../../service/replication/entry.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

const path = "replica.machine";

/** What the log has said about a session. */
interface SessionHistory {
  /** By sequence number: the index at which the command was applied. */
  readonly applied: Map<number, number>;
  /** Each increase of the client's acknowledgement, with the index at which it happened. */
  readonly acknowledged: { readonly index: number; readonly doneBelow: number }[];
}

interface Known {
  readonly sessions: Map<number, SessionHistory>;
  /** The last index at which each replica was inspected. */
  readonly inspectedAt: Map<NodeId, number>;
  lastIndex: number;
}

/** Adds an entry to the histories. Returns the number of a command that it applies for the second time, if any. */
const record = ({ sessions }: Known, index: number, entry: Entry, end: End<unknown>): number | undefined => {
  if ((entry.kind !== "execute" && entry.kind !== "decision") || end.kind !== "executed") return undefined;
  for (const [at, { ends, again }] of end.runs.entries()) {
    const { session, first, doneBelow } = entry.runs[at]!;
    const history: SessionHistory = sessions.getOrInsertComputed(session, () => ({
      applied: new Map(),
      acknowledged: [],
    }));
    if (doneBelow > (history.acknowledged.at(-1)?.doneBelow ?? 0)) history.acknowledged.push({ index, doneBelow });
    for (const [place, { kind }] of ends.entries()) {
      if (kind === "refused" || again.includes(place)) continue;
      if (history.applied.has(first + place)) return first + place;
      history.applied.set(first + place, index);
    }
  }
  return undefined;
};

/**
 * SMR5: the invariant that makes commands apply at most once. It is violated as soon as a replica would apply a retry
 * again, even if no client sends that retry.
 */
export const answersAreKept = (id = "SMR5"): AnyProperty =>
  property<Known>({
    id,
    name: "Retention of answers",
    kind: "safety",
    auxiliary: true,
    port: path,
    text: "A session keeps each answer until the client acknowledges it, and from then on refuses that command.",
    init: () => ({ sessions: new Map(), inspectedAt: new Map(), lastIndex: 0 }),
    on(s, { name, node, args }, report) {
      if (name !== "applied") return;
      const [index, entry, end] = args as readonly [number, Entry, End<unknown>];
      if (index <= s.lastIndex) return;
      s.lastIndex = index;
      const repeated = record(s, index, entry, end);
      if (repeated !== undefined) report.violated(`process ${node} applies command ${repeated} of a session again`);
    },
    inspect({ sessions, inspectedAt }, look, report) {
      const { node = 0 } = look;
      const state = look.state(node, path) as Host | undefined;
      if (state === undefined || state.applying !== undefined || state.index === inspectedAt.get(node)) return;
      inspectedAt.set(node, state.index);
      for (const [session, { doneBelow, ends }] of state.sessions) {
        const { applied, acknowledged } = sessions.get(session) ?? {};
        const due = acknowledged?.findLast(({ index }) => index <= state.index)?.doneBelow ?? 0;
        if (doneBelow !== due)
          report.violated(`process ${node} refuses the commands of a session below ${doneBelow}, not below ${due}`);
        for (const [sequence, index] of applied ?? []) {
          if (sequence < due || index > state.index) continue;
          report.premise();
          if (!ends.has(sequence))
            report.violated(`process ${node} has forgotten its answer to command ${sequence} of a session too early`);
        }
      }
    },
  });
