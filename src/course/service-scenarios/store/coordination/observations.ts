import type { EventId, NodeId } from "../../../../model/index.ts";
import { guarantees } from "../../../../tools/checkers/coordination/guarantees.ts";
import {
  type CoordinationRecord,
  checkCoordination,
  type GuaranteeId,
} from "../../../../tools/checkers/coordination/index.ts";
import { type AnyProperty, property, type Report } from "../../../../tools/checkers/index.ts";

type Untimed<Record> = Record extends unknown ? Omit<Record, "startMs" | "endMs"> : never;

/** What a simulated client reports. The simulator supplies the times, since the clocks of clients differ. */
export type Observations = {
  /** Marks the start time of the next observation. A client emits it when it makes a call or acquires a lock. */
  readonly begins: () => void;
  /** Something that the client observed between `begins` and now. A lock is reported repeatedly while it is held. */
  readonly observed: (record: Untimed<CoordinationRecord>) => void;
  /** The client is ready for its next request. */
  readonly done: () => void;
};

interface Recording {
  readonly beganMs: Map<NodeId, number>;
  readonly records: Map<string, CoordinationRecord>;
  last: EventId;
  checked: number;
}

/**
 * Short histories are checked after each record, so that a counterexample ends at the violation. Longer ones are
 * checked at the end.
 */
const eagerRecordsMax = 100;

const check = (id: GuaranteeId, s: Recording, report: Report): void => {
  const { why, kind, checked } = checkCoordination([...s.records.values()]).find((verdict) => verdict.id === id)!;
  for (; s.checked < checked; s.checked++) report.premise();
  if (kind === "violated") report.violated(why!, s.last);
};

/** A property that runs the checker for recorded histories on the clients' observations. */
export const guarantee = (id: GuaranteeId, name: string): AnyProperty =>
  property<Recording>({
    id,
    name,
    kind: "safety",
    text: `${guarantees[id]}.`,
    init: () => ({ beganMs: new Map(), records: new Map(), last: 0, checked: 0 }),
    on(s, { name: indication, node, at, args, event }, report) {
      if (indication === "begins") s.beganMs.set(node, at);
      if (indication !== "observed") return;
      const record = { ...(args[0] as object), startMs: s.beganMs.get(node) ?? at, endMs: at } as CoordinationRecord;
      s.records.set(record.kind === "lock held" ? `${node} ${record.token}` : `${s.records.size}`, record);
      s.last = event;
      if (s.records.size <= eagerRecordsMax) check(id, s, report);
    },
    end(s, _prospect, report) {
      if (s.records.size > eagerRecordsMax) check(id, s, report);
    },
  });

/** Every request of a client ends with `done`. */
export const requestsEnd = (id: string, name: string, text: string): AnyProperty =>
  property<Map<NodeId, string>>({
    id,
    name,
    kind: "liveness",
    text,
    init: () => new Map(),
    on(pending, event, report) {
      if (event.kind === "request" && event.name !== "markRestored") pending.set(event.node, event.name);
      else if (event.name === "done" && pending.delete(event.node)) report.premise();
      else if (event.kind === "crash") pending.delete(event.node);
    },
    pending: (pending) =>
      [...pending].map(([node, request]) => `"${request}" of process ${node} has not ended`)[0] ?? null,
  });
