import { describe, type EventId, type NodeId } from "../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../tools/checkers/properties/property.ts";
import { isLater, unwritten, type Versioned } from "../registers/timestamp.ts";

/** A version that a replica has stored. A single register has the empty key. */
interface Stored extends Versioned<unknown> {
  readonly node: NodeId;
  readonly key: string;
  readonly event: EventId;
}

const storedIn = ({ name, node, event, args }: PropertyEvent): readonly Stored[] =>
  name === "stored" ? [{ node, event, key: "", ...(args[0] as Versioned<unknown>) }] : [];

/** Replicas have no disk, so a crash erases their keys. */
const follow = (all: Stored[], event: PropertyEvent): void => {
  const erased = event.kind === "crash" ? all.filter(({ node }) => node === event.node) : [];
  all.push(...storedIn(event), ...erased.map((one) => ({ ...one, ...unwritten })));
};

const currentAt = (all: readonly Stored[], node: NodeId, key: string): Stored | undefined =>
  all.findLast((one) => one.node === node && one.key === key);

const textOf = ({ key, value }: Stored): string =>
  value === null ? `the deletion of ${key}` : `${key === "" ? "" : `${key} = `}${describe(value)}`;

/** Names a replica that is behind one of the versions. */
const lagging = (
  all: readonly Stored[],
  due: readonly Stored[],
  replicas: readonly NodeId[],
  why: string,
): string | null => {
  for (const version of due) {
    const node = replicas.find((one) => {
      const { value, timestamp } = currentAt(all, one, version.key) ?? unwritten;
      // A replica that lacks the key is not behind a deletion of that key.
      return value !== version.value && isLater(version.timestamp, timestamp);
    });
    if (node !== undefined) return `process ${node} never gets ${textOf(version)}, which ${why}`;
  }
  return null;
};

/** Anti-entropy spreads every write. */
export const replicasConverge: AnyProperty = property<Stored[]>({
  id: "AE1",
  name: "Convergence",
  kind: "liveness",
  text: "If a correct replica keeps a version, all correct replicas eventually have it or a later one.",
  init: () => [],
  on(all, event, report) {
    if (event.name === "stored") report.premise();
    follow(all, event);
  },
  pending: (all, { correct }) =>
    lagging(
      all,
      all.filter((one) => correct.includes(one.node) && one === currentAt(all, one.node, one.key)),
      correct,
      "a correct replica has stored",
    ),
});

/** No repair brings an old version back. */
export const noRollback: AnyProperty = property<Stored[]>({
  id: "AE2",
  name: "No rollback",
  kind: "safety",
  text: "A replica never returns to an older version: what was overwritten or deleted stays so.",
  init: () => [],
  on(all, event, report) {
    for (const version of storedIn(event)) {
      const before = currentAt(all, version.node, version.key);
      all.push(version);
      // Replacing a tombstone with another one is no rollback, whatever their timestamps.
      if (before === undefined || before.value === version.value) return;
      report.premise();
      if (isLater(before.timestamp, version.timestamp))
        report.violated(
          `process ${version.node} goes back from ${textOf(before)} to the older ${textOf(version)}`,
          before.event,
          version.event,
        );
    }
  },
});

/** Read repair spreads the writes that are read. Clients must not crash, and write each value once. */
export const readValuesSpread = (replicas: readonly NodeId[]): AnyProperty =>
  property<{ readonly all: Stored[]; readonly read: Set<unknown> }>({
    id: "AE3",
    name: "Convergence of what is read",
    kind: "liveness",
    text: "If a read returns a version, all correct replicas eventually have it or a later one.",
    init: () => ({ all: [], read: new Set() }),
    on({ all, read }, event, report) {
      follow(all, event);
      if (event.name !== "readReturn" || event.args[0] === null) return;
      report.premise();
      read.add(event.args[0]);
    },
    pending: ({ all, read }, { correct }) =>
      lagging(
        all,
        all.filter(({ value }) => read.has(value)),
        replicas.filter((node) => correct.includes(node)),
        "a client has read",
      ),
  });
