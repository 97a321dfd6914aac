import { type IO, type Module, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { Coordinator } from "../../../../service/store/coordinator/coordinator-port.ts";
import { bytesOf } from "../../../../service/store/kv/bytes.ts";
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import type { RecordedChange } from "../../../../tools/checkers/coordination/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { weakest } from "../../replication/replicate.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import { type CoordinationRules, coordinationSetup, coordinatorIgnored } from "./cluster.ts";
import { guarantee, type Observations, requestsEnd } from "./observations.ts";
import { orderedProgress } from "./ordered-progress.ts";

type Spec = {
  provides: {
    readonly requests: {
      /**
       * Puts keys in one transaction, and waits until the client's watch has reached that revision. Meanwhile the
       * client pauses its watch for `pauseMs` after each batch.
       */
      readonly write: (keys: readonly string[], value: string, pauseMs?: number) => void;
    };
    readonly indications: Observations;
  };
  uses: { coordinator: Coordinator };
  state: { lastId: number; changes: readonly RecordedChange[]; seen: number; awaited: number | null; pauseMs: number };
  timers: { resume: [id: number] };
};

const prefix = "a";

const watchFrom = (s: Spec["state"], io: IO<Spec>, fromRevision: number): void => {
  io.coordinator.watch(++s.lastId, { kind: "changes", keys: prefixKeys(prefix), after: fromRevision - 1 });
  io.up.observed({ kind: "watch", watch: `${io.self}.${s.lastId}`, prefix, fromRevision });
};

const endIfSeen = (s: Spec["state"], io: IO<Spec>): void => {
  if (s.awaited === null || s.seen < s.awaited) return;
  s.awaited = null;
  io.up.done();
};

const watcher: Module<Spec> = {
  name: "client that writes and watches",
  source: "the contract",
  init: () => ({ lastId: 0, changes: [], seen: 0, awaited: null, pauseMs: 0 }),
  upon: {
    request: {
      write(s, io, keys, value, pauseMs = 0) {
        s.pauseMs = pauseMs;
        if (s.lastId === 0) watchFrom(s, io, 2);
        s.changes = keys.map((key) => ({ key, value }));
        io.coordinator.execute(++s.lastId, {
          kind: "transaction",
          compare: [],
          success: keys.map((key) => ({ kind: "put", key, value })),
          failure: [],
        });
      },
    },
    coordinator: {
      ...coordinatorIgnored,
      outcome(s, io, _id, outcome) {
        s.awaited = outcome.kind === "answer" ? outcome.answer.revision : 0;
        if (s.awaited > 0) io.up.observed({ kind: "write", revision: s.awaited, changes: s.changes });
        if (s.seen < s.awaited) io.coordinator.askProgress();
        endIfSeen(s, io);
      },
      changed(s, io, id, changes, until) {
        const events = changes.map(({ revision, key, entry }) => ({
          revision,
          key,
          value: entry && bytesOf(entry.value as Uint8Array),
        }));
        io.up.observed({ kind: "events", watch: `${io.self}.${id}`, events, revision: until });
        s.seen = until;
        endIfSeen(s, io);
        if (s.pauseMs === 0) return;
        io.coordinator.setPaused(id, true);
        io.timers.resume.set(s.pauseMs, id);
      },
      progressed(s, io, ids, until) {
        for (const id of ids)
          io.up.observed({ kind: "events", watch: `${io.self}.${id}`, events: [], revision: until });
        s.seen = until;
        endIfSeen(s, io);
      },
      ended(s, io, _id, ending) {
        if (ending.kind === "refused" && ending.oldest !== undefined) watchFrom(s, io, ending.oldest);
      },
    },
    timer: { resume: (_s, io, id) => io.coordinator.setPaused(id, false) },
  },
};

export const watchScenario: AnyScenario = scenario({
  id: "service/watch",
  title: "Watches resume after crashes, partitions and compaction",
  about:
    "Clients write keys and watch some of them. The store remembers only three revisions, so a watch that falls behind must end with an error instead of skipping events. Its client then starts a new one.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 2, 1, 10),
    calls: integer("writes of each client", 4, 1, 100),
  },
  setup: ({ replicas, clients, calls }, _model, rules: Partial<CoordinationRules>, settings) =>
    coordinationSetup(rules, {
      replicas,
      clients,
      slowdown: slowdownOf(settings),
      workMs: 300 * calls,
      clientOn: (store) => stack(watcher, { coordinator: stack(coordinator(rules), { store }) }),
      calls: (draw, client) =>
        Array.from({ length: calls }, (_, call) => ({
          request: "write",
          args: [
            draw.pick("keys", [["a1"], ["a1", "a2"], ["a1", "b", "a2"], ["b"]]),
            `${client}.${call + 1}`,
            draw.pick("slow reader", [0, 0, 0, 100]),
          ],
          afterMs: draw.pause("pause", 150),
          until: ["done"],
        })),
      properties: [
        guarantee("WATCH1", "Ordered"),
        guarantee("WATCH2", "Unique"),
        guarantee("WATCH3", "Complete"),
        guarantee("WATCH4", "Atomic"),
        guarantee("WATCH5", "No creation"),
        requestsEnd("WATCH6", "Progress", "A watch eventually reaches the revision of each write of its client."),
        orderedProgress("WATCH7"),
      ],
    }),
});
