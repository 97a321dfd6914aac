// Folds the loops of a run, such as retries and heartbeats, even if a diagram has room for them.

import type { TraceView } from "../../trace/index.ts";
import { countsOf, longStretchesIn, loopsIn } from "../../trace/view/fold-rows.ts";
import type { Step } from "./run-steps.ts";

/** What folding depends on. */
interface Folding {
  readonly view: TraceView;
  readonly sortOf: (step: Step) => string;
  /** Like the sort, but the same for all processes. */
  readonly actionOf: (step: Step) => string;
  /** The steps that are never folded. */
  readonly kept: ReadonlySet<Step>;
  /** The steps at which the violation shows. */
  readonly marks: readonly Step[];
}

/** A note in place of a single step would save nothing. */
const foldMin = 2;

/** What led to a marked step: the last changes before it, and the oldest message that came too late for it. */
const contextOf = (steps: readonly Step[], { event: mark }: Step, view: TraceView): readonly (Step | undefined)[] => {
  const changed = steps.filter(({ event, changes }) => event.id < mark.id && changes.length > 0);
  const late = steps.find(
    ({ event }) => event.id > mark.id && event.node === mark.node && (view.sendOf(event)?.id ?? mark.id) < mark.id,
  );
  return [
    changed.at(-1),
    changed.findLast(({ event }) => event.node === mark.node),
    late,
    late?.sender,
    late?.sender?.sender,
  ];
};

const firstsOf = (steps: readonly Step[], keyOf: (step: Step) => string): readonly Step[] => [
  ...new Map(steps.toReversed().map((step) => [keyOf(step), step])).values(),
];

/** The steps of loops that tell nothing new, and the steps elsewhere that make exactly the same changes. */
export const foldedSteps = (steps: readonly Step[], folding: Folding): ReadonlySet<Step> => {
  const { view, sortOf, actionOf, kept, marks } = folding;
  const loops = loopsIn(steps, sortOf);
  const looping = new Set(loops.flat());
  if (looping.size === 0) return looping;
  const effectOf = (step: Step): string => [sortOf(step), ...step.changes.map(({ text }) => text)].join("\n");
  const counts = countsOf([...looping].map(effectOf));
  const recurs = (step: Step): boolean => (counts.get(effectOf(step)) ?? 0) > 1;
  const routine = new Set(steps.filter((step) => looping.has(step) || recurs(step)));
  const shown = new Set([
    ...kept,
    ...firstsOf([...routine], actionOf),
    // The last turn of a loop that counts or appends shows how far it got.
    ...loops.flatMap((loop) => firstsOf(loop.toReversed(), sortOf)).filter((step) => !recurs(step)),
    ...marks.flatMap((mark) => contextOf(steps, mark, view)),
    ...steps.filter((step) => !routine.has(step)).map(({ sender }) => sender),
  ]);
  return new Set(longStretchesIn(steps, (step) => routine.has(step) && !shown.has(step), foldMin).flat());
};
