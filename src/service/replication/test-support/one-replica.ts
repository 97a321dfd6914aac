import { logOfOne } from "../../../../test/support/log-of-one.ts";
import { linearizableService } from "../../../course/service-scenarios/replication/linearizable-service.ts";
import { appliedAtMostOnce, outcomesAreTrue } from "../../../course/service-scenarios/replication/properties.ts";
import { bareSessions } from "../../../course/textbook/links/bare-sessions.ts";
import { among, type Bound, network, type Sessions, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type ExploreOptions, type ExploreResult, explore } from "../../../tools/explorer/index.ts";
import { type Call, prepare, scenario } from "../../../tools/simulator/index.ts";
import { scatteredIdOffset } from "../replica/epochs.ts";
import { replicatedService, type ServiceOptions } from "../replicated-service.ts";
import type { ServiceMessage } from "../service-messages.ts";
import type { StateMachine } from "../state-machine.ts";

/** Weaker than session links: messages may be lost or duplicated without notice. */
const bareLinks = <M>(): Bound<Sessions<M>> => stack(bareSessions<M>(), { links: network("service") });

const text: StateMachine<{ text: string }, string, string, null, string> = {
  name: "text",
  version: 1,
  init: () => ({ text: "" }),
  apply(state, more) {
    state.text += more;
    return state.text;
  },
  query: (state) => state.text,
};

/** The workload of lab 1 of the DSLabs course: two appends, then a read. */
export const appendAppendGet: readonly Call[] = [
  { request: "execute", args: [1, "x"], until: ["outcome"] },
  { request: "execute", args: [2, "y"], until: ["outcome"] },
  { request: "query", args: [3, null, "linearizable"], until: ["result"] },
];

/** Explores one client and one replica. */
export const exploreOneReplica = (
  settings: ServiceOptions,
  options: ExploreOptions,
  calls: readonly Call[] = appendAppendGet,
): ExploreResult => {
  const service = replicatedService(text, {
    client: { timeoutMs: 1e9, retryMs: 10, resendMs: 10 },
    hashEvery: 1e9,
    ...settings,
    rules: { idOffsetOfTerm: scatteredIdOffset, ...settings.rules },
    replica: { tells: true, passMs: 1e9, countMs: 1e9, snapshotEvery: 1e9, ...settings.replica },
  });
  type Message = ServiceMessage<string, null, string>;
  const prepared = prepare(
    scenario({
      id: "service/one-replica",
      title: "One client, one replica: append, append, get",
      model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
      parameters: {},
      setup: () => ({
        processes: [
          { name: "replica", stack: service.server(among([0], stack(logOfOne(), {})), bareLinks<Message>()) },
          { name: "client", stack: service.client([0], bareLinks<Message>()) },
        ],
        workload: () => [{ node: 1, calls }],
        properties:
          calls === appendAppendGet
            ? properties(linearizableService(text), appliedAtMostOnce())
            : properties(appliedAtMostOnce(), outcomesAreTrue()),
      }),
    }),
  );
  return explore(prepared, options);
};
