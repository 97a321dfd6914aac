/* Writes values in the format of `changes.ts`, for a transaction or a snapshot. */
import { refusalOf } from "../../../model/index.ts";
import { keyRefusal, unlocatedError } from "../../../model/plain/refusal.ts";
import { ADD, BARE, ITEMS, SAME, SET, type Step } from "./changes.ts";
import { type AnyMap, type Fields, hasPairs, isBare, isContainer, type Kind, kindOf } from "./containers.ts";

/** A container that was written empty, and the contents from `at` on that it still lacks. */
interface Unfilled {
  readonly handle: number;
  readonly kind: Kind;
  readonly contents: readonly unknown[];
  at: number;
}

export interface ValueWriter {
  /** The containers that were written, or that need not be. */
  readonly handles: Map<object, number>;
  created: number;
  readonly unfilled: Unfilled[];
  /** An estimate of the encoded size so far. */
  bytes: number;
}

export const newWriter = (): ValueWriter => ({ handles: new Map(), created: 0, unfilled: [], bytes: 0 });

/** Where a writer's values come from. */
export interface ValueSource {
  /** Whether user code may have made them, so that they may not be plain data. */
  readonly isUnchecked: boolean;
  /** The handle of a container that the receiver of the changes has already. */
  handleOf(container: object): number | undefined;
  contentsOf(container: object, kind: Kind): readonly unknown[];
}

/** Steps of about this size keep a replica busy for a few milliseconds. */
export const sliceBytes = 131_072;

/** A container that is larger or deeper is written empty, and filled by later steps. So any depth can be stored. */
const inlineContentsMax = 128;
const inlineDepthMax = 16;

const valueBytes = 8;

/** Whether an array has no holes, and no named property. One of each would cancel out, so test for holes too. */
export const hasOnlyItems = (array: readonly unknown[]): boolean =>
  Object.values(array).length === array.length &&
  (!array.includes(undefined) || array.keys().every((at) => at in array));

const hasOnlyFields = (object: object): boolean =>
  Reflect.ownKeys(object).every((key) => {
    const descriptor = Object.getOwnPropertyDescriptor(object, key)!;
    return typeof key === "string" && keyRefusal(key) === undefined && descriptor.enumerable && "value" in descriptor;
  });

/** Whether `contentsOf` lists all that a container holds. `map[key] = value`, for example, adds a named property. */
export const hasOnlyContents = (container: object, kind: Kind): boolean => {
  if (kind === "object") return hasOnlyFields(container);
  if (kind === "array") return hasOnlyItems(container as unknown[]);
  return kind === "bytes" || Reflect.ownKeys(container).length === 0;
};

const writeScalar = (writer: ValueWriter, value: unknown): unknown => {
  writer.bytes += valueBytes;
  if (typeof value === "string") writer.bytes += value.length;
  else if (typeof value === "bigint") writer.bytes += value.toString(16).length;
  if (typeof value !== "string" && refusalOf(value, "") !== undefined) throw unlocatedError;
  return value;
};

const spellOut = (container: object, kind: Kind, contents: readonly unknown[]): unknown => {
  if (kind === "array") return [ITEMS, ...contents];
  if (kind === "set") return new Set(contents);
  const value: AnyMap | Fields = kind === "map" ? new Map() : {};
  for (let at = 0; at < contents.length; at += 2) {
    if (value instanceof Map) value.set(contents[at], contents[at + 1]);
    else value[contents[at] as string] = contents[at + 1];
  }
  return isBare(container) ? [BARE, value] : value;
};

const writeNew = (writer: ValueWriter, source: ValueSource, container: object, depth: number): unknown => {
  const kind = kindOf(container);
  if (kind === undefined || (source.isUnchecked && !hasOnlyContents(container, kind))) throw unlocatedError;
  const handle = -1 - writer.created++;
  writer.handles.set(container, handle);
  const contents = source.contentsOf(container, kind);
  if (kind === "bytes") {
    writer.bytes += (contents[0] as Uint8Array).length;
    return contents[0];
  }
  if (contents.length <= inlineContentsMax && depth < inlineDepthMax && writer.bytes < sliceBytes) {
    const written = contents.map((part) => writeValue(writer, source, part, depth + 1));
    return spellOut(container, kind, written);
  }
  if (contents.length > 0) writer.unfilled.push({ handle, kind, contents, at: 0 });
  return spellOut(container, kind, []);
};

/**
 * The results must appear in the steps in the order in which they were written, since that order decides the handles.
 *
 * @throws unlocatedError if the value is not plain data. It may have shared parts and cycles, and any depth.
 */
export const writeValue = (writer: ValueWriter, source: ValueSource, value: unknown, depth = 0): unknown => {
  if (!isContainer(value)) return writeScalar(writer, value);
  writer.bytes += valueBytes;
  const handle = writer.handles.get(value) ?? source.handleOf(value);
  return handle === undefined ? writeNew(writer, source, value, depth) : [SAME, handle];
};

/** Writes more of an unfilled container: at least one item, and then until the writer has `bytesMax`. */
export const writeFill = (writer: ValueWriter, source: ValueSource, bytesMax: number): Step => {
  const unfilled = writer.unfilled.pop()!;
  const { handle, kind, contents } = unfilled;
  const isPaired = hasPairs(kind);
  const step: [number, number, ...unknown[]] = [isPaired ? SET : ADD, handle];
  const position = writer.unfilled.length;
  do {
    step.push(writeValue(writer, source, contents[unfilled.at++]));
    if (isPaired) step.push(writeValue(writer, source, contents[unfilled.at++]));
  } while (unfilled.at < contents.length && writer.bytes < bytesMax);
  if (unfilled.at < contents.length) writer.unfilled.splice(position, 0, unfilled);
  return step;
};
