import type { StateMachine } from "../../src/service/replication/index.ts";

/** The state machine with `parts`, so that every replica executes its commands, and none is a transaction. */
export const executedByAll = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => ({
  parts: {
    part: (state, query) => ({ result: machine.query(state, query), next: null }),
    join: ([result]) => result!,
  },
  ...machine,
});
