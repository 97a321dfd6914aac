// A portable snapshot has the keys, then the leases, then the history, all with their values.

import type { Slicing } from "../../replication/state-machine.ts";
import { noAccess, type Rules } from "../auth/access-state.ts";
import { entriesOf as rowsOf } from "../auth/sorted-map.ts";
import type { Disk } from "../backend/stream.ts";
import { withRow } from "../backend/table.ts";
import { type Policy, segmentAt } from "../history/history.ts";
import { type Coordination, type KeyValueState, viewOf } from "../kv/key-value-state.ts";
import { type LeaseTable, leaseTables, noLeases } from "../leases/leases.ts";
import { addSegment, type SavedSegment, savedSegment } from "./history-chunks.ts";
import { addImported, type ImportedChunk } from "./imported.ts";
import {
  addEntry,
  entriesOf,
  entriesOfTexts,
  leavesOf,
  type StoreChunk,
  type StoreLeaf,
  type TextChunk,
} from "./key-chunks.ts";
import { type Section, sliceOfSections } from "./sections.ts";

/** A chunk with leases or history. */
type Part =
  | {
      /** A reader that can't check hashes with a cost doesn't know the second kind, and so refuses the snapshot. */
      readonly kind: "head" | "head with hash costs";
      readonly numbers: Omit<Coordination, "leases">;
      readonly oldest: number;
      readonly policy?: Policy;
    }
  | { readonly kind: "leases"; readonly table: LeaseTable; readonly leaves: readonly StoreLeaf[] }
  | { readonly kind: "changes"; readonly segment: SavedSegment };

const sliceOf = (coordination: Part, next: string | null = null) => ({ chunk: { coordination }, next });

const headKind = ({ hasHashCosts }: Omit<Coordination, "leases">) =>
  hasHashCosts === true ? "head with hash costs" : "head";

/** The first chunk of a copy of etcd that has users. The rules go into a head chunk, which no reader may skip. */
export const importedRules = (revision: number, rules: Rules): unknown => {
  const hasPassword = rowsOf(rules.users.byName).some(([, { password }]) => password !== null);
  const numbers = {
    lastLease: 0,
    timeMs: 0,
    compacted: 0,
    enabledAt: revision,
    access: { ...noAccess, rules },
    ...(hasPassword && { hasHashCosts: true as const }),
  };
  return sliceOf({ kind: headKind(numbers), numbers, oldest: revision + 1 }).chunk;
};

/** The sections before the history. */
const sectionsOf = (state: KeyValueState, disk: Disk): readonly Section[] => {
  const { root, revision, values, coordination, history } = state;
  const keys: Section = (from) => {
    const { leaves, next } = leavesOf({ values, disk }, root, from);
    return { chunk: { revision, leaves } satisfies StoreChunk, next };
  };
  if (coordination === null) return [keys];
  const { leases, ...numbers } = coordination;
  const { oldest, policy } = history!;
  const rows =
    (table: LeaseTable): Section =>
    (from) => {
      const { leaves, next } = leavesOf({ values, disk }, leases[table], from);
      return sliceOf({ kind: "leases", table, leaves }, next);
    };
  const head: Section = () => sliceOf({ kind: headKind(numbers), numbers, oldest, ...(policy && { policy }) });
  return [keys, head, ...leaseTables.filter((table) => leases[table].size > 0).map(rows)];
};

const addPart = (state: KeyValueState, disk: Disk, part: Part): void => {
  if (part.kind === "changes") return addSegment(state, disk, part.segment);
  if (part.kind !== "leases") {
    state.coordination = { leases: noLeases(), ...part.numbers };
    state.history!.oldest = part.oldest;
    state.history!.policy = part.policy ?? null;
    return;
  }
  const { leases } = state.coordination!;
  for (const { key, modRevision, version } of part.leaves.flatMap(entriesOf))
    leases[part.table] = withRow(leases[part.table], key, modRevision, state, version);
};

const addKeys = (state: KeyValueState, disk: Disk, chunk: StoreChunk | TextChunk, version: number): void => {
  const entries = version === 1 ? entriesOfTexts(chunk as TextChunk) : (chunk as StoreChunk).leaves.flatMap(entriesOf);
  state.revision = chunk.revision;
  for (const entry of entries) addEntry(state, disk, entry);
  state.history!.oldest = state.revision + 1;
};

export const portableSlicing = (disk: Disk): Slicing<KeyValueState> => ({
  view: viewOf,
  slice(state, cursor) {
    const sections = sectionsOf(state, disk);
    const segments = state.coordination === null ? 0 : state.history!.closed.length + 1;
    const changes = (index: number) => savedSegment(state, disk, segmentAt(state.history!, index - sections.length));
    const sectionAt = (index: number): Section =>
      sections[index] ?? (() => sliceOf({ kind: "changes", segment: changes(index) }));
    return sliceOfSections(sections.length + segments, sectionAt, cursor);
  },
  restore(state, chunk, version) {
    const { coordination } = chunk as { readonly coordination?: Part };
    if ("imported" in (chunk as object)) addImported(state, disk, chunk as ImportedChunk);
    else if (coordination === undefined) addKeys(state, disk, chunk as StoreChunk, version);
    else addPart(state, disk, coordination);
    return state;
  },
});
