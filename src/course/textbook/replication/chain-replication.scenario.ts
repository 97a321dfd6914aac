import { describe, type NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, type Scenario, scenario } from "../../../tools/simulator/index.ts";
import { idsFrom, processesOf } from "../roles.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { brokenChain, dirtyRead } from "./chain.story.ts";
import type { ChainOptions } from "./chain-master.ts";
import { chainReplication } from "./chain-replication.ts";
import { replicationLabels } from "./labels.setup.ts";
import { appendsAndReads, linearizableList, listTermination } from "./list-workload.setup.ts";
import type { ListUpdate } from "./replicated-list.ts";

const heartbeatMsUsual = 50;

/** The paper's Update Propagation Invariant. `servers` are in the order of the chain, spares last. */
const updatePropagation = (servers: readonly NodeId[]): AnyProperty =>
  property<null>({
    id: "CHAIN1",
    name: "Update propagation",
    kind: "safety",
    text: "The history of a server is a prefix of the history of every live server before it in the chain.",
    init: () => null,
    inspect(_s, look, report) {
      if (look.node !== undefined && !servers.includes(look.node)) return;
      let before: { readonly server: NodeId; readonly items: readonly string[] } | undefined;
      for (const server of servers) {
        const state = look.state(server, "") as { readonly history: readonly ListUpdate[] } | undefined;
        if (state === undefined) continue;
        const items = state.history.map(({ item }) => item);
        if (before !== undefined && items.length > 0) {
          report.premise();
          if (items.some((item, at) => item !== before?.items[at]))
            report.violated(
              `process ${server} has ${describe(items)}, but process ${before.server} before it has ${describe(before.items)}`,
              look.event,
            );
        }
        before = { server, items };
      }
    },
  });

const chainScenarioOf = (
  readsAt: ChainOptions["readsAt"],
  lesson: Pick<Scenario, "id" | "title" | "about" | "tellingRun">,
): AnyScenario =>
  scenario({
    ...lesson,
    model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
    labels: replicationLabels,
    parameters: {
      n: integer("servers in the chain", 3, 1, 10),
      spares: integer("servers that join as the tail after a failure", 1, 0, 5),
      clients: integer("clients", 3, 1, 9),
      operations: integer("operations of each client", 6, 1, 50),
      readPercent: integer("share of reads, in percent", 50, 0, 100),
      f: integer("servers that may crash", 2, 0, 10),
      heartbeatMs: integer(
        "time between two heartbeats of a server; the default follows the delays",
        heartbeatMsUsual,
        5,
        10_000,
      ),
    },
    setup: (
      { n, spares, clients, operations, readPercent, f, ...values },
      _model,
      { bug }: Pick<ChainOptions, "bug">,
      settings,
    ) => {
      const heartbeatMs = timeoutOf(values.heartbeatMs, heartbeatMsUsual, slowdownOf(settings));
      const all = idsFrom(1, n + spares);
      const roles = chainReplication({
        master: 0,
        servers: all.slice(0, n),
        spares: all.slice(n),
        readsAt,
        heartbeatMs,
        bug,
      });
      return {
        processes: [
          { name: "master", stack: roles.master },
          ...processesOf("server", all.length, roles.server),
          ...processesOf("client", clients, roles.client),
        ],
        workload: appendsAndReads(idsFrom(all.length + 1, clients), operations, readPercent, 20),
        properties: [linearizableList, updatePropagation(all), listTermination],
        f,
        faults: { candidates: all },
        windowMs: 200,
        patienceMs: 4 * heartbeatMs * (operations + f),
        dials: { gstMs: 200, chaosDelayMsMax: 60 },
      };
    },
    counterexamples: [
      {
        change: "the master removes a server that is only slow, and that server keeps answering reads",
        model: { timing: "eventually-synchronous" },
        parameters: { n: 2, spares: 0, f: 0 },
        violates: "LIN",
      },
    ],
  });

export const chainScenario: AnyScenario = chainScenarioOf("tail", {
  id: "replication/chain",
  title: "Chain replication: write at the head, read at the tail",
  about:
    "The tail has only updates that every server has, so it answers reads alone. A master, which does not crash, removes failed servers and adds spares behind the tail. One surviving server is enough, but the master must never mistake a slow server for a dead one.",
  tellingRun: brokenChain,
});

export const craqScenario: AnyScenario = chainScenarioOf("any server", {
  id: "replication/craq",
  title: "CRAQ: every server of the chain answers reads",
  about:
    "A version is dirty at a server until the acknowledgement of the tail arrives. A server without a dirty version answers a read alone. Otherwise it asks the tail which version is committed, and returns that one.",
  tellingRun: dirtyRead,
});
