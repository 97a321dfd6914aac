import { describe, type EventId, type NodeId } from "../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/index.ts";

/** The list that an event returns. Any other result counts as an empty list, which `atLeastOnce` rejects. */
const resultOf = ({ kind, name, args: [list] }: PropertyEvent): readonly unknown[] | undefined => {
  if (kind !== "indication" || name !== "result") return undefined;
  return Array.isArray(list) ? [...list] : [];
};

const shown = (list: unknown): string => describe(list, 200);

const times = (count: number): string => ["never", "once", "twice"][count] ?? `${count} times`;

export const atMostOnce: AnyProperty = property<{ readonly calls: Map<unknown, number> }>({
  id: "E2",
  name: "At most once",
  kind: "safety",
  text: "A result contains a text at most as often as it was passed to append.",
  init: () => ({ calls: new Map() }),
  on({ calls }, observed, report) {
    const { kind, node, args, event } = observed;
    if (kind === "request") calls.set(args[0], (calls.get(args[0]) ?? 0) + 1);
    const list = resultOf(observed);
    if (list === undefined) return;
    report.premise();
    for (const text of list) {
      const found = list.filter((each) => Object.is(each, text)).length;
      const called = calls.get(text) ?? 0;
      if (found > called)
        return report.violated(
          `process ${node} gets ${shown(list)}, but ${shown(text)} was ${called === 0 ? "never requested" : `requested only ${times(called)}`}`,
          event,
        );
    }
  },
});

/** A pending call, and the length of the longest list that was returned before the call began. */
interface Pending {
  readonly text: unknown;
  readonly lengthBefore: number;
  readonly event: EventId;
}

export const atLeastOnce: AnyProperty = property<{ readonly pending: Map<NodeId, Pending>; lengthMax: number }>({
  id: "E3",
  name: "At least once",
  kind: "safety",
  text: "A result ends with the text of its call, and is longer than every result that was returned before the call.",
  init: () => ({ pending: new Map(), lengthMax: 0 }),
  on(s, observed, report) {
    const { kind, node, args, event } = observed;
    if (kind === "request") s.pending.set(node, { text: args[0], lengthBefore: s.lengthMax, event });
    const list = resultOf(observed);
    const call = s.pending.get(node);
    if (list === undefined || call === undefined) return;
    report.premise();
    s.pending.delete(node);
    s.lengthMax = Math.max(s.lengthMax, list.length);
    const gets = `process ${node} appends ${shown(call.text)} and gets ${shown(args[0])}`;
    if (list.at(-1) !== call.text) report.violated(`${gets}, which does not end with it`, call.event, event);
    else if (list.length <= call.lengthBefore)
      report.violated(`${gets}, but the list had length ${call.lengthBefore} before the call`, call.event, event);
  },
});

export const oneList: AnyProperty = property<{
  longest: { readonly list: readonly unknown[]; readonly event: EventId } | null;
}>({
  id: "E4",
  name: "One list",
  kind: "safety",
  text: "Of any two results, one is a prefix of the other.",
  init: () => ({ longest: null }),
  on(s, observed, report) {
    const list = resultOf(observed);
    const { longest } = s;
    const { node, event } = observed;
    if (list === undefined) return;
    if (list.length > (longest?.list.length ?? 0)) s.longest = { list, event };
    if (longest === null) return;
    report.premise();
    if (list.some((text, at) => at < longest.list.length && text !== longest.list[at]))
      report.violated(
        `process ${node} gets ${shown(list)}, but an earlier result was ${shown(longest.list)}`,
        longest.event,
        event,
      );
  },
});
