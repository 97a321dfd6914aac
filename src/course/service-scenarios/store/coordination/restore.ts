import { type IO, type Module, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { Coordinator, Grant } from "../../../../service/store/coordinator/coordinator-port.ts";
import { fenceOf } from "../../../../service/store/coordinator/locks.ts";
import type { StoreAnswer } from "../../../../service/store/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { weakest } from "../../replication/replicate.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import { type CoordinationRules, coordinationSetup, coordinatorIgnored } from "./cluster.ts";
import { type Observations, requestsEnd } from "./observations.ts";
import { type Observation, restoreProperties } from "./restore-properties.ts";

type Spec = {
  provides: {
    readonly requests: {
      /** Waits for the lock, works, writes a value under the lock, and releases it. */
      readonly work: (workMs: number, value: string, ttlMs: number) => void;
    };
    readonly indications: Omit<Observations, "observed"> & { readonly saw: (observation: Observation) => void };
  };
  uses: { coordinator: Coordinator };
  state: {
    lastId: number;
    claim: number;
    watch: number;
    workMs: number;
    ttlMs: number;
    value: string;
    grant: Grant | null;
  };
  timers: { write: [] };
};

const key = "data";

const acquire = (s: Spec["state"], io: IO<Spec>): void => {
  s.claim = ++s.lastId;
  s.grant = null;
  io.up.begins();
  io.coordinator.acquire(s.claim, s.ttlMs, { prefix: `lock ${io.self}/`, value: "", waits: true });
};

const watchAfter = (s: Spec["state"], io: IO<Spec>, after: number): void => {
  s.watch = ++s.lastId;
  io.coordinator.watch(s.watch, { kind: "changes", keys: { key }, after });
};

const reportWrite = ({ value }: Spec["state"], io: IO<Spec>, answer: StoreAnswer): void => {
  if (answer.kind !== "done" || answer.response.kind !== "transaction")
    return io.up.saw({ kind: "write", value, stored: null });
  const { succeeded, responses } = answer.response;
  io.up.saw({ kind: "fenced write", isApplied: succeeded });
  const read = responses[1];
  if (succeeded)
    io.up.saw({ kind: "write", value, stored: read?.kind === "range" ? `${read.entries[0]?.value}` : null });
};

const worker: Module<Spec> = {
  name: "client that runs through a restore",
  source: "the contract",
  init: () => ({ lastId: 0, claim: 0, watch: 0, workMs: 0, ttlMs: 0, value: "", grant: null }),
  upon: {
    request: {
      work(s, io, workMs, value, ttlMs) {
        s.ttlMs = ttlMs;
        if (s.watch === 0) watchAfter(s, io, 1);
        s.workMs = workMs;
        s.value = value;
        acquire(s, io);
      },
    },
    coordinator: {
      ...coordinatorIgnored,
      acquired(s, io, _id, grant) {
        s.grant = grant;
        io.up.saw({ kind: "lock", lease: grant.lease, token: grant.token });
        io.timers.write.set(s.workMs);
      },
      outcome(s, io, _id, outcome) {
        if (outcome.kind === "answer") reportWrite(s, io, outcome.answer);
        io.coordinator.release(s.claim);
        io.up.done();
      },
      changed: (_s, io, watch, _events, until) => io.up.saw({ kind: "changes", watch, until }),
      progressed(_s, io, watches, until) {
        for (const watch of watches) io.up.saw({ kind: "changes", watch, until });
      },
      ended(s, io, id, ending) {
        if (id === s.claim && s.grant === null) acquire(s, io);
        if (id !== s.watch || ending.kind !== "refused") return;
        io.up.saw({ kind: "watch ended", why: ending.why });
        watchAfter(s, io, ending.revision);
      },
    },
    timer: {
      write(s, io) {
        io.up.begins();
        io.coordinator.execute(++s.lastId, {
          kind: "transaction",
          compare: [fenceOf(s.grant!)],
          success: [
            { kind: "put", key, value: s.value },
            { kind: "range", key },
          ],
          failure: [],
        });
      },
    },
  },
};

export const restoreScenario: AnyScenario = scenario({
  id: "service/restore",
  title: "Clients run through a restore from a backup",
  about:
    "The disks of all replicas are restored from an earlier copy, while clients hold sessions, locks and watches. The log reuses its indexes, but no client may mistake a new session, lease or revision for an old one.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 3, 1, 10),
    calls: integer("locks that each client takes", 2, 1, 100),
  },
  setup: ({ replicas, clients, calls }, _model, rules: Partial<CoordinationRules>, settings) =>
    coordinationSetup(rules, {
      replicas,
      clients,
      isRestored: true,
      // A watch must end because of the restore, and not because of a compaction.
      limits: { retention: { revisions: 1_000 } },
      slowdown: slowdownOf(settings),
      workMs: 1_000 * calls,
      clientOn: (store) => stack(worker, { coordinator: stack(coordinator(rules), { store }) }),
      calls: (draw, client) =>
        Array.from({ length: calls }, (_, call) => ({
          request: "work",
          args: [draw.pick("work", [10, 500, 900]), `${client}.${call + 1}`, 1_000 * slowdownOf(settings)],
          afterMs: draw.pause("pause", 300),
          until: ["done"],
        })),
      properties: [...restoreProperties(), requestsEnd("RESTORE6", "Progress", "Every client finishes its work.")],
    }),
});
