import type { AnyProperty } from "../../checkers/index.ts";
import type { Atoms } from "../states/atoms.ts";
import type { CarriedMessage, NodeImage } from "../states/node-image.ts";
import { PlainInterner } from "../states/plain-interner.ts";

/**
 * A part of the state that kept taking new values until the search stopped: a likely cause of an unbounded state space.
 */
export interface Growth {
  /** Its name: a field of a module's state, a record or log on disk, a channel's messages, or a property's state. */
  readonly place: string;
  /** Distinct values in the sample. */
  readonly values: number;
  /** How many of them first appeared in the last quarter of the sample. */
  readonly late: number;
}

/** What `growthOf` needs to read the atoms and name their parts. */
export interface GrowthInput {
  readonly atoms: Atoms;
  readonly nodes: number;
  readonly properties: readonly AnyProperty[];
  readonly channelOf: (message: CarriedMessage) => string;
}

/** The approximate sample size per atom kind and quarter. Decoding every atom would be too slow. */
const sampleMax = 1_500;
const shownMax = 8;
/** Fewer new values than this in the last quarter do not count as growth. */
const lateMin = 3;

/** Counts the distinct values of one part of the state. */
class Place {
  readonly #values = new PlainInterner();
  late = 0;

  get values(): number {
    return this.#values.size;
  }

  record(value: unknown, isLate: boolean): void {
    const before = this.#values.size;
    if (this.#values.idOf(value) === before && isLate) this.late++;
  }
}

type Recorder = (place: string, value: unknown) => void;

const nameOf = (path: string, field: string): string => (path === "" ? field : `${path}.${field}`);
const withoutKeys = (path: string): string => path.replace(/\[\d+\]/g, "[]");

const recordImage = ({ incarnation, volatile, durable, timers, held }: NodeImage, record: Recorder): void => {
  record("incarnation", incarnation);
  record("timers that are set", timers.length);
  record("outputs that wait for the disk", held.length);
  for (const [path, { records, logs }] of durable) {
    for (const [name, value] of records) record(`on disk: ${nameOf(withoutKeys(path), name)}`, value);
    for (const [name, log] of logs) record(`on disk: ${nameOf(withoutKeys(path), name)}`, log);
  }
  if (volatile === null) return;
  const { states } = volatile as { readonly states: readonly (readonly [string, object])[] };
  for (const [path, state] of states)
    for (const [field, value] of Object.entries(state)) record(nameOf(withoutKeys(path), field), value);
};

/** An evenly spaced sample of the ids, each marked with whether it lies in the last quarter. */
const sampled = (ids: readonly number[]): readonly (readonly [id: number, isLate: boolean])[] => {
  const quarter = Math.ceil(ids.length / 4);
  const step = Math.max(1, Math.floor(quarter / sampleMax));
  return ids.flatMap((id, at) => (at % step === 0 ? [[id, at >= 3 * quarter] as const] : []));
};

/**
 * Finds the parts of the state that kept taking new values, fastest growing first. Atoms are numbered in order of
 * discovery, so a value that first appears in the last quarter of them was new near the end of the search.
 */
export const growthOf = ({ atoms, nodes, properties, channelOf }: GrowthInput): readonly Growth[] => {
  const places = new Map<string, Place>();
  const placeOf = (name: string): Place => {
    const place = places.get(name) ?? new Place();
    places.set(name, place);
    return place;
  };
  const scan = (kind: string, read: (value: unknown, record: Recorder) => void): void => {
    for (const [id, isLate] of sampled(atoms.ofKind(kind)))
      read(atoms.valueOf(id), (place, value) => placeOf(place).record(value, isLate));
  };
  for (let node = 0; node < nodes; node++)
    scan(`process ${node}`, (value, record) => recordImage(value as NodeImage, record));
  scan("message", (value, record) => {
    const message = value as CarriedMessage;
    record(`messages on ${channelOf(message)}`, [message.from, message.to, message.body]);
  });
  for (const { id } of properties) scan(id, (value, record) => record(`state of property ${id}`, value));
  return [...places]
    .map(([place, { values, late }]): Growth => ({ place, values, late }))
    .filter(({ late }) => late >= lateMin)
    .sort((a, b) => b.late - a.late)
    .slice(0, shownMax);
};
