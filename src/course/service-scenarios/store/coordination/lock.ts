import { type IO, type Module, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { Coordinator, Grant } from "../../../../service/store/coordinator/coordinator-port.ts";
import { fenceOf } from "../../../../service/store/coordinator/locks.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../../../textbook/slow-network.setup.ts";
import { weakest } from "../../replication/replicate.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import {
  type CoordinationRules,
  coordinationSetup,
  coordinatorIgnored,
  type UsageRules,
  usageRules,
} from "./cluster.ts";
import { guarantee, type Observations, requestsEnd } from "./observations.ts";

type Spec = {
  provides: {
    readonly requests: {
      /** Waits for the lock, at most `waitMs` unless that is null. Then works, writes, and releases the lock. */
      readonly work: (workMs: number, waitMs: number | null) => void;
    };
    readonly indications: Observations;
  };
  uses: { coordinator: Coordinator };
  state: { claim: number; workMs: number; grant: Grant | null; untilMs: number };
  timers: { write: []; giveUp: [] };
};

const name = "job";
const writeId = 0;

const reportHeld = ({ grant, untilMs }: Spec["state"], io: IO<Spec>): void => {
  if (io.clock("monotonic") <= untilMs) io.up.observed({ kind: "lock held", name, token: grant!.token });
};

const worker = (ttlMs: number, { conditionsOfWrite }: UsageRules): Module<Spec> => ({
  name: "client that works under a lock",
  source: "the contract",
  init: () => ({ claim: writeId, workMs: 0, grant: null, untilMs: 0 }),
  upon: {
    request: {
      work(s, io, workMs, waitMs) {
        s.workMs = workMs;
        if (waitMs !== null) io.timers.giveUp.set(waitMs);
        io.coordinator.acquire(++s.claim, ttlMs, { prefix: name, value: "", waits: true });
      },
    },
    coordinator: {
      ...coordinatorIgnored,
      renewed(s, _io, _id, _lease, untilMs) {
        s.untilMs = untilMs;
      },
      acquired(s, io, _id, grant) {
        s.grant = grant;
        io.up.begins();
        reportHeld(s, io);
        io.timers.giveUp.cancel();
        io.timers.write.set(s.workMs);
      },
      outcome(s, io, _id, outcome) {
        const answer = outcome.kind === "answer" ? outcome.answer : null;
        if (answer?.kind === "done" && answer.response.kind === "transaction" && answer.response.succeeded)
          io.up.observed({ kind: "fenced write", name, token: s.grant!.token, revision: answer.revision });
        reportHeld(s, io);
        io.coordinator.release(s.claim);
        io.up.done();
      },
      ended(s, io, _id, { kind }) {
        if (kind === "released") return;
        if (s.grant === null) io.coordinator.acquire(++s.claim, ttlMs, { prefix: name, value: "", waits: true });
        else reportHeld(s, io);
        s.untilMs = Number.MIN_SAFE_INTEGER;
      },
    },
    timer: {
      // Write even if the lock is lost by now, like a process that was paused after its last check.
      write: (s, io) =>
        io.coordinator.execute(writeId, {
          kind: "transaction",
          compare: conditionsOfWrite(fenceOf(s.grant!)),
          success: [{ kind: "put", key: "data", value: `${io.self}` }],
          failure: [],
        }),
      giveUp(s, io) {
        io.coordinator.release(s.claim);
        io.up.done();
      },
    },
  },
});

const ttlMsDefault = 300;

export const lockScenario: AnyScenario = scenario({
  id: "service/lock",
  title: "A lock with leases and fencing tokens",
  about:
    "Clients queue up for a lock, and some give up. A holder that is cut off loses the lock, and knows it before the next one acquires it. It writes nevertheless, and the store refuses its token.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 3, 1, 10),
    ttlMs: integer("time to live of a lease; the default follows the delays", ttlMsDefault, 200, 5_000),
  },
  setup: ({ replicas, clients, ttlMs }, _model, rules: Partial<CoordinationRules>, settings) =>
    coordinationSetup(rules, {
      replicas,
      clients,
      slowdown: slowdownOf(settings),
      workMs: clients * (600 + ttlMs),
      clientOn: (store) =>
        stack(worker(timeoutOf(ttlMs, ttlMsDefault, slowdownOf(settings)), { ...usageRules, ...rules }), {
          coordinator: stack(coordinator(rules), { store }),
        }),
      calls: (draw) => [
        {
          request: "work",
          args: [draw.pick("work", [10, 600]), draw.pick("wait", [null, null, 600])],
          afterMs: draw.pause("pause", 300),
          until: ["done"],
        },
      ],
      properties: [
        guarantee("LOCK1", "Mutual exclusion"),
        guarantee("LOCK2", "Increasing tokens"),
        guarantee("LOCK3", "Fencing"),
        requestsEnd("LOCK4", "No starvation", "A client that keeps waiting eventually gets the lock."),
      ],
    }),
});
