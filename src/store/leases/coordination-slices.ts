import { type StoreLeaf, treeAppend } from "../backend/tree.ts";
import { appendSegment, copySegment, type Segment } from "../history/history.ts";
import type { Coordination, KeyValueState } from "../kv/key-value-state.ts";
import { type StoreChunk, sliceOf } from "../kv/store-slices.ts";
import { type LeaseTable, leaseTables, noLeases } from "./leases.ts";

/** A snapshot chunk with leases or history. These chunks follow those with the keys. */
export interface CoordinationChunk {
  readonly coordination:
    | { readonly kind: "head"; readonly numbers: Omit<Coordination, "leases">; readonly oldest: number }
    | { readonly kind: "leases"; readonly table: LeaseTable; readonly leaves: readonly StoreLeaf[] }
    | { readonly kind: "changes"; readonly segment: Segment };
}

interface StoreSlice {
  readonly chunk: StoreChunk | CoordinationChunk;
  readonly next: string | null;
}

/** Separates the section number of a cursor from the key within that section. No key contains this character. */
const separator = "\u0100";

/** A chunk of one section. The sections are the head, each nonempty lease table, and each history segment. */
const sectionSlice = (state: KeyValueState, section: number, key: string): StoreSlice => {
  const { leases, ...numbers } = state.coordination!;
  const { segments, oldest } = state.history!;
  const tables = leaseTables.filter((name) => leases[name].size > 0);
  const next = section < tables.length + segments.length ? `${section + 1}${separator}` : null;
  if (section === 0) return { chunk: { coordination: { kind: "head", numbers, oldest } }, next };
  const table = tables[section - 1];
  if (table === undefined)
    return { chunk: { coordination: { kind: "changes", segment: segments[section - 1 - tables.length]! } }, next };
  const rows = sliceOf({ ...state, root: leases[table] }, key);
  return {
    chunk: { coordination: { kind: "leases", table, leaves: rows.chunk.leaves } },
    next: rows.next === null ? next : `${section}${separator}${rows.next}`,
  };
};

/** The next snapshot chunk of a store: first its keys, then leases and history if they are enabled. */
export const nextSlice = (state: KeyValueState, cursor: string | null): StoreSlice => {
  const [section, key] = cursor?.split(separator) ?? [];
  if (key !== undefined) return sectionSlice(state, Number(section), key);
  const { chunk, next } = sliceOf(state, cursor);
  return { chunk, next: next === null && state.coordination !== null ? `0${separator}` : next };
};

/** Restores a chunk with leases or history. */
export const addCoordination = (state: KeyValueState, { coordination: part }: CoordinationChunk): KeyValueState => {
  if (part.kind === "head") {
    state.coordination = { leases: noLeases(), ...part.numbers };
    state.history!.oldest = part.oldest;
  } else if (part.kind === "changes") appendSegment(state.history!, copySegment(part.segment));
  else {
    const { leases } = state.coordination!;
    for (const leaf of part.leaves) leases[part.table] = treeAppend(leases[part.table], leaf, 0);
  }
  return state;
};
