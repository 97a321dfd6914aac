import { describe, type EventId, equal, type NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/properties/property.ts";
import type { MapUpdate, MapValue } from "./maps.ts";
import { isOverwritten, type ReplicatedSpecification, type VisibleUpdate } from "./properties.ts";
import type { SequenceUpdate } from "./replicated-growable-array.ts";
import { type Dot, hasSeen, type Seen } from "./seen.ts";

const current = (writes: readonly VisibleUpdate[]): readonly unknown[] =>
  writes.filter((write) => !isOverwritten(write, writes)).map(({ update }) => update);

const hasSameStrings = (a: readonly unknown[], b: readonly unknown[]): boolean => equal(a.toSorted(), b.toSorted());

/** A multi-value register of strings: it loses no write, and shows no overwritten one. */
export const exactSiblings: ReplicatedSpecification = {
  text: "exactly the values that were not overwritten",
  fault: (visible, value) =>
    hasSameStrings(current(visible), value as readonly string[])
      ? null
      : `the writes that were not overwritten are ${describe(current(visible))}`,
};

/** A map of strings that keeps all concurrent writes of a key, or one of them. */
export const replicatedMap = (keeps: "all" | "one"): ReplicatedSpecification => ({
  text: `${keeps} of the writes of each key that were not overwritten`,
  fault(visible, value) {
    const entries = value as MapValue<string>;
    const keyOf = ({ update }: VisibleUpdate): string => (update as MapUpdate<string>).key;
    for (const key of new Set([...visible.map(keyOf), ...entries.map(([one]) => one)])) {
      const writes = current(visible.filter((write) => keyOf(write) === key)) as readonly MapUpdate<string>[];
      const values = writes.map((write) => (write.value === null ? [] : [write.value]));
      const shown = entries.flatMap(([one, its]) => (one === key ? [its] : []));
      if (!(keeps === "all" ? [values.flat()] : values).some((allowed) => hasSameStrings(allowed, shown)))
        return `the writes of ${describe(key)} that were not overwritten are ${describe(writes.map((write) => write.value))}`;
    }
    return null;
  },
});

interface Editing {
  readonly shown: Map<NodeId, readonly string[]>;
  readonly asked: Map<NodeId, SequenceUpdate<string>>;
  readonly edits: { readonly dot: Dot; readonly kind: "insert" | "remove"; readonly value: string | null }[];
}

/**
 * Records the pending edit of a replica, if any, and returns the result that the edit would have on an ordinary list.
 */
const takeEdit = ({ shown, asked, edits }: Editing, node: NodeId, seen: Seen): readonly string[] | undefined => {
  const edit = asked.get(node);
  if (edit === undefined) return undefined;
  asked.delete(node);
  const before = shown.get(node) ?? [];
  const value = edit.kind === "insert" ? edit.value : (before[edit.index] ?? null);
  edits.push({ dot: { node, number: seen[node]!.upTo }, kind: edit.kind, value });
  return edit.kind === "insert" ? before.toSpliced(edit.index, 0, edit.value) : before.toSpliced(edit.index, 1);
};

/**
 * Together with `stableOrder`, this is the weak list specification of Attiya and others 2016. The workload must insert
 * each value only once.
 */
export const editsTakeEffect: AnyProperty = property<Editing>({
  id: "SEQ1",
  name: "Edits take effect",
  kind: "safety",
  text: "An edit takes effect at its index, and a replica shows exactly the elements that it saw inserted and not removed.",
  init: () => ({ shown: new Map(), asked: new Map(), edits: [] }),
  on(s, { node, event, name, args }, report) {
    if (name === "update") s.asked.set(node, args[0] as SequenceUpdate<string>);
    if (name !== "changed") return;
    report.premise();
    const [list, seen] = args as [readonly string[], Seen];
    const expected = takeEdit(s, node, seen) ?? list;
    s.shown.set(node, list);
    const valuesOf = (kind: string): readonly unknown[] =>
      s.edits.filter((edit) => edit.kind === kind && hasSeen(seen, edit.dot)).map(({ value }) => value);
    const removed = valuesOf("remove");
    const due = valuesOf("insert").filter((value) => !removed.includes(value));
    if (!equal(list, expected))
      report.violated(`process ${node} shows ${describe(list)}, but its edit gives ${describe(expected)}`, event);
    else if (!hasSameStrings(list, due))
      report.violated(
        `process ${node} shows ${describe(list)}, but the edits that it has seen leave ${describe(due)}`,
        event,
      );
  },
});

/** Two elements never swap places. */
export const stableOrder: AnyProperty = property<Map<string, { readonly node: NodeId; readonly event: EventId }>>({
  id: "SEQ2",
  name: "Stable order",
  kind: "safety",
  text: "Two elements have the same order at all replicas and at all times.",
  init: () => new Map(),
  on(pairs, { node, event, name, args }, report) {
    if (name !== "changed") return;
    const list = (args[0] as readonly string[]).map((value) => describe(value));
    if (list.length > 1) report.premise();
    for (const [at, left] of list.entries())
      for (const right of list.slice(at + 1)) {
        const pair = `${left} before ${right}`;
        const other = pairs.get(`${right} before ${left}`);
        if (other !== undefined)
          return report.violated(
            `process ${node} shows ${pair}, but process ${other.node} showed the reverse`,
            other.event,
            event,
          );
        if (!pairs.has(pair)) pairs.set(pair, { node, event });
      }
  },
});
