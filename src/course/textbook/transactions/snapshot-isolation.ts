import type { Module, NodeId } from "../../../model/index.ts";
import { type DatabaseRoles, databaseRoles, done, type ServerSpec } from "./transaction-client.ts";
import { execute, type Lists } from "./transactional-store.ts";

interface Running {
  /** Its snapshot: the number of commits before its first operation. */
  readonly start: number;
  readonly reads: Set<number>;
  readonly writes: Lists;
}

interface State {
  /** All versions: the writes of each committed transaction, in the order of the commits. */
  readonly commits: Lists[];
  readonly running: Map<NodeId, Running>;
}

/** Options of snapshot isolation. */
export interface SnapshotIsolationOptions {
  readonly server: NodeId;
  /** Whether a writer also aborts if a key that it read has changed. That makes transactions serializable. */
  readonly validatesReads: boolean;
  /** A known bug to inject. */
  readonly bug?: "last-committer-wins" | "reads-latest-commit" | undefined;
}

const server = ({ validatesReads, bug }: SnapshotIsolationOptions): Module<ServerSpec<State>> => ({
  name: "snapshot isolation",
  source: "Berenson, Bernstein, Gray, Melton, O'Neil, O'Neil 1995, 4.2",
  init: () => ({ commits: [], running: new Map() }),
  upon: {
    request: {},
    clients: {
      deliver({ commits, running }, io, client, m) {
        if (!running.has(client)) running.set(client, { start: commits.length, reads: new Set(), writes: new Map() });
        const { start, reads, writes } = running.get(client)!;
        if (m.kind === "read" || m.kind === "append") {
          const snapshot = bug === "reads-latest-commit" ? commits : commits.slice(0, start);
          const version = snapshot.findLast((commit) => commit.has(m.key))?.get(m.key);
          if (m.kind === "read") reads.add(m.key);
          return io.clients.send(client, done(execute(m, writes, version)));
        }
        running.delete(client);
        // First committer wins. Only written keys are compared, which is what allows write skew.
        const keys = [...writes.keys(), ...(validatesReads && writes.size > 0 ? reads : [])];
        const concurrent = bug === "last-committer-wins" ? [] : commits.slice(start);
        const decision = concurrent.some((commit) => keys.some((key) => commit.has(key))) ? "abort" : m.kind;
        if (decision === "commit" && writes.size > 0) commits.push(writes);
        io.clients.send(client, { kind: "ended", decision });
      },
    },
  },
});

/**
 * Snapshot isolation on a multiversion store: a transaction reads the versions that were committed when it began, and
 * commits unless a concurrent one has committed a write to a key that it writes. No transaction ever waits.
 *
 * Source: Berenson et al. 1995, A Critique of ANSI SQL Isolation Levels, 4.2; Kung, Robinson 1981 (validation of reads).
 */
export const snapshotIsolation = (options: SnapshotIsolationOptions): DatabaseRoles =>
  databaseRoles(server(options), [options.server]);
