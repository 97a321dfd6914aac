import { type IO, type Module, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { Coordinator } from "../../../../service/store/coordinator/coordinator-port.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../../../textbook/slow-network.setup.ts";
import { timeIsFromLog } from "../../replication/logged-time.ts";
import { weakest } from "../../replication/replicate.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import { type CoordinationRules, coordinationSetup, coordinatorIgnored } from "./cluster.ts";
import { guarantee, type Observations, requestsEnd } from "./observations.ts";

type Spec = {
  provides: {
    readonly requests: {
      /**
       * Acquires a lease, renews it once, and then lets it expire. Keeps writing a key with that lease until the store
       * has refused two calls.
       */
      readonly abandon: (ttlMs: number, pauseMs: number) => void;
    };
    readonly indications: Observations;
  };
  uses: { coordinator: Coordinator };
  state: { calls: number; lease: number; ttlMs: number; pauseMs: number; refusals: number };
  timers: { next: [] };
};

const renewingCall = 3;

const next = (s: Spec["state"], io: IO<Spec>): void => {
  const { lease, ttlMs } = s;
  const call = ++s.calls;
  io.up.begins();
  if (lease === 0) io.coordinator.execute(call, { kind: "grant", ttlMs });
  else if (call === renewingCall) io.coordinator.execute(call, { kind: "renew", lease });
  else io.coordinator.execute(call, { kind: "put", key: `${io.self}`, value: "", lease });
};

const prober: Module<Spec> = {
  name: "client that lets its lease expire",
  source: "the contract",
  init: () => ({ calls: 0, lease: 0, ttlMs: 0, pauseMs: 0, refusals: 0 }),
  upon: {
    request: {
      abandon(s, io, ttlMs, pauseMs) {
        s.ttlMs = ttlMs;
        s.pauseMs = pauseMs;
        next(s, io);
      },
    },
    coordinator: {
      ...coordinatorIgnored,
      outcome(s, io, _id, outcome) {
        const answer = outcome.kind === "answer" ? outcome.answer : null;
        if (answer?.kind === "lease") {
          s.lease = answer.lease;
          io.up.observed({ kind: "lease renewed", lease: s.lease, ttlMs: s.ttlMs });
        } else if (answer !== null)
          io.up.observed({ kind: "lease seen", lease: s.lease, alive: answer.kind === "done" });
        if (answer?.kind === "refused" && ++s.refusals === 2) io.up.done();
        else io.timers.next.set(s.pauseMs);
      },
    },
    timer: { next },
  },
};

const ttlMsDefault = 200;

export const leaseScenario: AnyScenario = scenario({
  id: "service/lease",
  title: "Leases expire by the time in the log: never early, and for good",
  about:
    "Each client takes a lease, renews it once, and uses it until it is refused. The leader counts the time and writes it into the log, so all replicas expire the lease at the same entry.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 2, 1, 10),
    ttlMs: integer("time to live of a lease; the default follows the delays", ttlMsDefault, 50, 5_000),
  },
  setup: ({ replicas, clients, ttlMs }, _model, rules: Partial<CoordinationRules>, settings) =>
    coordinationSetup(rules, {
      replicas,
      clients,
      slowdown: slowdownOf(settings),
      workMs: 2 * ttlMs,
      clientOn: (store) => stack(prober, { coordinator: stack(coordinator(rules), { store }) }),
      calls: (draw) => [
        {
          request: "abandon",
          args: [timeoutOf(ttlMs, ttlMsDefault, slowdownOf(settings)), draw.pick("interval", [40, 10])],
          afterMs: draw.pause("pause", 800),
          until: ["done"],
        },
      ],
      properties: [
        guarantee("LEASE1", "No early expiry"),
        guarantee("LEASE2", "Expiry is final"),
        requestsEnd("LEASE3", "Expiry", "A lease that is not renewed eventually expires."),
        timeIsFromLog("TIME1"),
      ],
    }),
});
