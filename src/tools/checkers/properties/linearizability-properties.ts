import type { EventId, NodeId } from "../../../model/index.ts";
import { type History, HistoryBuilder } from "../history.ts";
import { checkLinearizability } from "../linearizability/linearizability.ts";
import type { Specification } from "../specifications/specification.ts";
import { type AnyProperty, property, type Report, TooHardError } from "./property.ts";

/** Maps the requests and indications of a port to the operations of an object. */
export interface Operations<Input, Output> {
  /** The input that a request stands for, or `undefined` if the request is not an operation of the object. */
  readonly input: (name: string, args: readonly unknown[]) => Input | undefined;
  /**
   * The output that an indication carries, or `undefined` if it is not a response. For a failed operation, return
   * `without effect` if it will never take effect, and `maybe` if that is unknown.
   */
  readonly output: (
    name: string,
    args: readonly unknown[],
  ) => { readonly output: Output | undefined } | "without effect" | "maybe" | undefined;
}

/** One recorded event of a history. */
type Step<Input, Output> =
  | {
      readonly kind: "call";
      readonly node: NodeId;
      readonly input: Input;
      readonly event: EventId;
    }
  | {
      readonly kind: "answer";
      readonly node: NodeId;
      readonly output: Output | undefined;
      readonly event: EventId;
    }
  | { readonly kind: "crash"; readonly node: NodeId }
  /** Removes the node's pending operation from the history, because it definitely had no effect. */
  | { readonly kind: "discard"; readonly node: NodeId };

const historyOf = <Input, Output>(steps: readonly Step<Input, Output>[]): HistoryBuilder<Input, Output> => {
  const builder = new HistoryBuilder<Input, Output>();
  // Event ids stand in for times, because the exhaustive search has no clock.
  for (const step of steps) {
    if (step.kind === "call") builder.invoke(step.node, step.input, step.event, step.event);
    else if (step.kind === "answer") builder.complete(step.node, step.output, step.event, step.event);
    else if (step.kind === "discard") builder.discard(step.node);
    else builder.crash(step.node);
  }
  return builder;
};

/**
 * Sorts consecutive invocations by process, and likewise consecutive responses. The real-time order of the operations
 * stays the same, and the exhaustive search can then merge equivalent histories.
 */
const canonicalSteps = <Input, Output>(steps: readonly Step<Input, Output>[]): Step<Input, Output>[] => {
  // Steps are recorded in event order, so these ids are ascending.
  const events = steps.filter((step) => "event" in step).map(({ event }) => event);
  const sorted: Step<Input, Output>[] = [];
  for (const step of steps) {
    let at = sorted.length;
    while (at > 0 && sorted[at - 1]!.kind === step.kind && sorted[at - 1]!.node > step.node) sorted[at] = sorted[--at]!;
    sorted[at] = step;
  }
  let next = 0;
  return sorted.map((step) => {
    if (!("event" in step)) return step;
    const event = events[next++]!;
    return event === step.event ? step : { ...step, event };
  });
};

/** A checker's verdict on a history. `exercised` is the number of cases checked. */
type CheckResult =
  | { readonly verdict: "holds"; readonly exercised?: number }
  | { readonly verdict: "unknown"; readonly reason: string }
  | {
      readonly verdict: "violated";
      readonly culprit: { readonly operations: History<unknown, unknown>; readonly sentence: string };
    };

/**
 * A safety property that runs `check` on the history of a port at the end of a run. By default, each response counts as
 * one checked case. If `countsCases` is set, the number comes from `check` instead.
 */
export const historyProperty = <Input, Output>(
  { countsCases = false, ...about }: Pick<AnyProperty, "id" | "name" | "text"> & { readonly countsCases?: boolean },
  operations: Operations<Input, Output>,
  check: (history: History<Input, Output>, report: Report) => CheckResult,
): AnyProperty =>
  property<{ readonly steps: Step<Input, Output>[]; readonly open: Set<NodeId> }>({
    ...about,
    kind: "safety",
    init: () => ({ steps: [], open: new Set() }),
    canonical: ({ steps, open }) => ({
      steps: canonicalSteps(steps),
      open: new Set([...open].sort((a, b) => a - b)),
    }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "crash") {
        s.open.delete(node);
        s.steps.push({ kind: "crash", node });
      } else if (kind === "request") {
        const input = operations.input(name, args);
        if (input === undefined) return;
        s.open.add(node);
        s.steps.push({ kind: "call", node, input, event });
      } else if (kind === "indication" && s.open.has(node)) {
        const response = operations.output(name, args);
        if (response === undefined) return;
        if (!countsCases) report.premise();
        s.open.delete(node);
        if (response === "without effect") s.steps.push({ kind: "discard", node });
        // On "maybe", record a crash so that the operation stays indeterminate forever. The process itself keeps
        // running.
        else if (response === "maybe") s.steps.push({ kind: "crash", node });
        else s.steps.push({ kind: "answer", node, output: response.output, event });
      }
    },
    end(s, _prospect, report) {
      const verdict = check(historyOf(s.steps).history(), report);
      if (verdict.verdict === "unknown") throw new TooHardError(`${verdict.reason}`);
      const cases = verdict.verdict === "holds" ? (verdict.exercised ?? 0) : 1;
      for (let count = 0; countsCases && count < cases; count++) report.premise();
      if (verdict.verdict !== "violated") return;
      const events = verdict.culprit.operations.flatMap(({ invokeEvent, returnEvent }) =>
        [invokeEvent, returnEvent].filter((event) => event !== undefined),
      );
      report.violated(verdict.culprit.sentence, ...events);
    },
  });

/**
 * Linearizability of the object behind a port (Herlihy and Wing 1990): every operation appears to take effect
 * atomically between its invocation and its response. Each process has at most one pending operation. If the process
 * crashes, that operation may take effect at any time, or never. A violation reports the events of a minimal
 * non-linearizable part of the history.
 */
export const linearizable = <State, Input, Output>(
  id: string,
  specification: Specification<State, Input, Output>,
  operations: Operations<Input, Output>,
): AnyProperty =>
  historyProperty(
    {
      id,
      text: `Every operation on the ${specification.name} seems to take effect at one moment between its call and its answer.`,
    },
    operations,
    (history, report) => {
      const found = checkLinearizability(history, specification);
      if (found.verdict === "holds") report.linearized?.(found.witness.flatMap(({ invokeEvent }) => invokeEvent ?? []));
      return found;
    },
  );
