import type { IO, Module } from "../../../../model/index.ts";
import type { Coordinator } from "../../../../service/store/coordinator/coordinator-port.ts";
import type { StoreService } from "../../../../service/store/coordinator/coordinator-state.ts";
import { fenceOf } from "../../../../service/store/coordinator/locks.ts";
import type { StoreCommand, StoreQuery } from "../../../../service/store/leases/coordination-types.ts";
import { oldestIn, requestsAround } from "./boundaries.ts";
import type { Asked, Followed, Journal } from "./journal.ts";
import { resolved, type Seen, see } from "./requests.ts";

type Spec = {
  provides: {
    readonly requests: {
      /**
       * Makes a drawn request without waiting. A watch, lease or lock is released after `keepMs`, unless that is null.
       */
      readonly ask: (drawn: Asked, keepMs: number | null) => void;
    };
    readonly indications: {
      /** Shows an answer or an event in diagrams. */
      readonly receives: (id: number, record: Followed) => void;
    };
  };
  uses: { coordinator: Coordinator; store: StoreService };
  state: {
    lastId: number;
    /** The oldest available revision at the time of this client's last probe around it. */
    probed: number;
    readonly seen: Seen;
    readonly journal: Journal;
  };
  timers: { release: [id: number] };
};

/**
 * The first call number of queries. The coordinator shares the store's client and numbers its calls from 1, so queries
 * start far above those numbers.
 */
const queryCallMin = 1_000_000_000;

const ask = (s: Spec["state"], io: IO<Spec>, asked: Asked): number => {
  const id = ++s.lastId;
  s.journal.push([id, asked]);
  // The cast is safe, because the client forwards a request in etcd's dialect without inspecting it.
  if (asked.kind === "execute") io.coordinator.execute(id, asked.command as StoreCommand);
  else if (asked.kind === "query") io.store.query(queryCallMin + id, asked.query as StoreQuery, asked.consistency);
  else if (asked.kind === "watch") io.coordinator.watch(id, asked.request);
  else io.coordinator.acquire(id, asked.ttlMs, asked.lock);
  return id;
};

/** How long the watches at the edge of the history last. Only their first events are of interest. */
const probeMs = 150;

const probeEdge = (s: Spec["state"], io: IO<Spec>, oldest: number): void => {
  if (oldest <= s.probed) return;
  s.probed = oldest;
  for (const asked of requestsAround(oldest)) {
    const id = ask(s, io, asked);
    if (asked.kind === "watch") io.timers.release.set(probeMs, id);
  }
};

const receive = (s: Spec["state"], io: IO<Spec>, id: number, record: Followed): void => {
  s.journal.push([id, record]);
  see(s.seen, record);
  io.up.receives(id, record);
  const [, asked] = s.journal.find(([other]) => other === id)!;
  probeEdge(s, io, oldestIn(asked as Asked, record));
};

/**
 * A client that makes requests of every kind, several at a time, and keeps a journal of them. When it learns of a
 * compaction, it also reads and watches around the compacted revision.
 */
export const anyRequestClient: Module<Spec> = {
  name: "client that makes any request",
  source: "the contract",
  init: () => ({ lastId: 0, probed: 1, seen: { revision: 1, leases: [] }, journal: [] }),
  upon: {
    request: {
      ask(s, io, drawn, keepMs) {
        const id = ask(s, io, resolved(drawn, s.seen));
        if (keepMs !== null) io.timers.release.set(keepMs, id);
      },
    },
    coordinator: {
      outcome: (s, io, id, outcome) => receive(s, io, id, { kind: "outcome", outcome }),
      changed: (s, io, id, events, until) => receive(s, io, id, { kind: "changed", events, until }),
      progressed(s, io, ids, until) {
        for (const id of ids) receive(s, io, id, { kind: "changed", events: [], until });
      },
      connected: () => undefined,
      renewed(s, io, id, lease, untilMs) {
        s.journal.push([id, { kind: "renewed", lease, forMs: untilMs - io.clock("monotonic") }]);
        see(s.seen, { lease });
      },
      acquired(s, io, id, grant) {
        receive(s, io, id, { kind: "acquired", grant });
        if (grant.key === "") return;
        // Write to the granted key, as the winner of an election does to proclaim a value. The put names no lease, but
        // the key must keep its lease.
        const put = { kind: "put", key: grant.key, value: "won" } as const;
        const command = { kind: "transaction", compare: [fenceOf(grant)], success: [put], failure: [] } as const;
        ask(s, io, { kind: "execute", command });
      },
      ended(s, io, id, ending) {
        io.timers.release.cancel(id);
        receive(s, io, id, { kind: "ended", ending });
      },
    },
    store: {
      outcome: () => undefined,
      progressed: () => undefined,
      result(s, io, call, outcome) {
        if (call > queryCallMin) receive(s, io, call - queryCallMin, { kind: "result", outcome });
      },
    },
    timer: {
      release(s, io, id) {
        s.journal.push([id, { kind: "release" }]);
        io.coordinator.release(id);
      },
    },
  },
};
