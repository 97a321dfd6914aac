import type { StateMachine } from "../../../service/replication/state-machine.ts";
import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { answersAreKept } from "./answers-are-kept.ts";
import { counterLabels } from "./labels.ts";
import { replicate } from "./replicate.ts";
import type { CallMaker } from "./service-workload.ts";

/** Adds `by` to the counter. `author` and `number` make every command unique. */
export interface Add {
  readonly by: number;
  readonly author: number;
  readonly number: number;
}

/**
 * A counter. Each addition answers with the new count. It has `slicing`, so that every replica executes every command, as
 * in the textbook.
 */
export const counterMachine: StateMachine<{ count: number }, Add, number, null, number> = {
  name: "counter",
  version: 1,
  init: () => ({ count: 0 }),
  apply(state, { by }) {
    state.count += by;
    return state.count;
  },
  query: ({ count }) => count,
  slicing: {
    view: ({ count }) => ({ count }),
    slice: (view) => ({ chunk: view, next: null }),
    restore: (_empty, chunk) => chunk as { count: number },
  },
};

/** Draws an addition or a query. */
export const additionsAndQueries: CallMaker<Add, null> = (draw, author, number) =>
  draw.below("operation", 2) === 0
    ? { kind: "query", query: null }
    : { kind: "execute", command: { by: draw.between("by", 1, 9), author, number } };

export const counterScenario: AnyScenario = replicate(counterMachine, { client: { spreadsQueries: true } }).scenario({
  id: "service/counter",
  title: "A replicated counter: no addition is lost or counted twice",
  labels: counterLabels,
  about:
    "Clients add to a counter that three replicas keep. Replicas crash and recover, leaders change, messages and replies are lost, and clients retry. Each command has a session and a number, so it counts once.",
  calls: additionsAndQueries,
  callsEach: 0,
  patienceMs: 4_000,
  properties: [answersAreKept()],
});
