import type { EventId, NodeId } from "../../../model/index.ts";
import { localText } from "../view/event-text.ts";
import type { TraceView } from "../view/trace-view.ts";
import type { PositionOf } from "./positions.ts";
import type { LinearizationPoint, Operation } from "./scene.ts";

/** For each request, the indications that complete it. */
export type Replies = ReadonlyMap<string, readonly string[]>;

/**
 * Matches requests and indications by the textbook's names, such as `read` and `readReturn`, since a trace does not say
 * which indication answers a request.
 */
const repliesByName = ({ events }: TraceView): Replies =>
  new Map(
    events
      .filter(({ kind, name }) => kind === "answer" && name?.endsWith("Return"))
      .map(({ name = "" }) => [name.replace(/Return$/, ""), [name]]),
  );

/** A client of a lock waits for `exit` before it asks again, but its request is granted at `enter`. */
const isEntry = (replies: readonly string[], name: string): boolean => name === "enter" && replies.includes("exit");

/** The operations of a run in the order of their calls. */
export const operationsOf = (
  view: TraceView,
  known: Replies | undefined,
  positionOf: PositionOf,
  end: number,
): readonly Operation[] => {
  const replies = known === undefined || known.size === 0 ? repliesByName(view) : known;
  const operations: Operation[] = [];
  const pending = new Map<NodeId, { readonly row: number; readonly names: readonly string[] }>();
  for (const event of view.events) {
    const { id, kind, node, name = "" } = event;
    if (node === undefined) continue;
    const open = pending.get(node);
    if (kind === "call" && replies.has(name)) {
      pending.set(node, { row: operations.length, names: replies.get(name)! });
      const text = localText(event, view);
      operations.push({ node, call: id, answer: null, from: positionOf(id), until: end, text, result: "" });
    } else if (
      open !== undefined &&
      (kind === "crash" || (kind === "answer" && (open.names.includes(name) || isEntry(open.names, name))))
    ) {
      const text = localText(event, view);
      const result = open.names.length > 1 ? text : (/\((.*)\)$/s.exec(text)?.[1] ?? (text === name ? "ok" : text));
      const reply = kind === "crash" ? {} : { answer: id, result };
      operations[open.row] = { ...operations[open.row]!, until: positionOf(id), ...reply };
      pending.delete(node);
    }
  }
  return operations;
};

/**
 * A linearization point inside each operation, in the order that the checker found. Empty if any point can't be placed.
 */
export const linearizationOf = (
  operations: readonly Operation[],
  calls: readonly EventId[],
  end: number,
): readonly LinearizationPoint[] => {
  const byCall = new Map(operations.map((operation) => [operation.call, operation]));
  const ordered = calls.flatMap((call) => byCall.get(call) ?? []);
  const latest = ordered.map(({ answer, until }) => (answer === null ? end : until));
  for (let row = latest.length - 2; row >= 0; row--) latest[row] = Math.min(latest[row]!, latest[row + 1]!);
  const points: LinearizationPoint[] = [];
  for (const [row, { node, from }] of ordered.entries()) {
    const earliest = Math.max(from, points.at(-1)?.at ?? from);
    if (earliest > latest[row]!) return [];
    points.push({ node, at: (earliest + latest[row]!) / 2 });
  }
  return points;
};
