/* Writes how the changed copies of a draft differ from their originals, as changes. */
import { refusalOf } from "../../../model/index.ts";
import { unlocatedError } from "../../../model/plain/refusal.ts";
import { MachineStateError } from "../state-machine.ts";
import { Addresses, pathOf } from "./addresses.ts";
import { ADD, type Changes, CLEAR, DELETE, OVERWRITE, SAME, SET, SPLICE, type Step } from "./changes.ts";
import {
  type AnyMap,
  type AnySet,
  contentsOf,
  hasPairs,
  isBare,
  isContainer,
  type Kind,
  kindOf,
  maps,
  sizeOf,
} from "./containers.ts";
import { splicesBetween } from "./splices.ts";
import { copyOf, isCopyOf, originalOf, type Twin, twinOf } from "./twin.ts";
import { hasOnlyContents, newWriter, type ValueSource, writeFill, writeValue } from "./value-writer.ts";

/** The most bytes of changes and answers in one decision. Even text of three bytes a letter then fits into a message. */
export const decisionBytesMax = 16_777_216;

export const tooLargeText = "its changes and its answer exceed 16 MiB together. Split the work into several commands";

export interface Difference {
  readonly changes: Changes;
  /** An estimate of their encoded size. */
  readonly bytes: number;
}

/** A container that must get the contents of `now`. So far it has those of `original`. */
interface Target {
  readonly handle: number;
  readonly kind: Kind;
  readonly original: object;
  readonly now: object;
}

const stepBytes = 16;

type OpenStep = [operation: number, handle: number, ...operands: unknown[]];

/** Whether a new container is likely an edited copy of the original that it replaces, as in `[...list, item]`. */
const resembles = (container: object, { kind, original }: Twin): boolean =>
  kind !== "bytes" &&
  kindOf(container) === kind &&
  isBare(container) === isBare(original) &&
  2 * sizeOf(container, kind) > sizeOf(original, kind);

class DifferenceWriter implements ValueSource {
  readonly isUnchecked = true;
  readonly contentsOf = contentsOf;
  readonly #root: Twin;
  readonly #bytesMax: number;
  readonly #addresses: Addresses;
  readonly #writer = newWriter();
  readonly #steps: Step[] = [];
  readonly #copies: Target[] = [];

  constructor(root: Twin, bytesMax: number) {
    this.#root = root;
    this.#bytesMax = bytesMax;
    this.#addresses = new Addresses(root);
  }

  get difference(): Difference {
    return { changes: this.#addresses.steps.concat(this.#steps), bytes: this.#bytes };
  }

  get #bytes(): number {
    const { steps, bytes } = this.#addresses;
    return this.#writer.bytes + bytes + stepBytes * (steps.length + this.#steps.length);
  }

  handleOf(container: object): number | undefined {
    const twin = twinOf(container);
    return twin && this.#addresses.handleOf(twin);
  }

  add(twin: Twin): void {
    const { kind, original, copy, collection } = twin;
    const target = { handle: this.#addresses.handleOf(twin), kind, original, now: copy };
    if (collection?.written) this.#writeRecorded(target, collection.written, collection.isCleared);
    else this.#writeCompared(target);
    while (this.#copies.length > 0) this.#writeCompared(this.#copies.pop()!);
    while (this.#writer.unfilled.length > 0) this.#push(writeFill(this.#writer, this, this.#bytesMax));
  }

  #push(step: Step): void {
    if (this.#bytes >= this.#bytesMax) throw new MachineStateError(tooLargeText);
    if (step.length > 2 || step[0] === CLEAR) this.#steps.push(step);
  }

  #value(value: unknown): unknown {
    return writeValue(this.#writer, this, value);
  }

  /** Writes a value that takes the place of `former`, a value of the state. */
  #replacement(value: unknown, former: unknown): unknown {
    const isNew = isContainer(value) && twinOf(value) === undefined && !this.#writer.handles.has(value);
    const twin = isNew && isContainer(former) ? twinOf(former)! : undefined;
    if (!isNew || twin?.round !== this.#root.round || !resembles(value, twin)) return this.#value(value);
    const handle = this.#addresses.handleOfCopy(twin);
    this.#writer.handles.set(value, handle);
    this.#copies.push({ handle, kind: twin.kind, original: twin.original, now: value });
    return [SAME, handle];
  }

  #check({ kind, original, now }: Target): void {
    if (kindOf(now) !== kind || isBare(now) !== isBare(original) || !hasOnlyContents(now, kind)) throw unlocatedError;
  }

  #writeCompared(target: Target): void {
    this.#check(target);
    if (target.kind === "array") this.#writeItems(target);
    else if (target.kind === "bytes") this.#writeBytes(target);
    else this.#writeEntries(target);
  }

  #writeItems({ handle, original, now }: Target): void {
    const items = now as unknown[];
    for (const { index, removed, end } of splicesBetween(original as unknown[], items, isCopyOf)) {
      const step: OpenStep = [SPLICE, handle, index, removed];
      for (let at = index; at < end; at++) step.push(this.#value(items[at]));
      this.#push(step);
    }
  }

  #writeBytes({ handle, original, now }: Target): void {
    const before = original as Uint8Array;
    const after = now as Uint8Array;
    if (after.length !== before.length) throw new MachineStateError("it transfers the buffer of bytes in the state");
    const isChanged = (byte: number, at: number): boolean => byte !== before[at];
    const offset = after.findIndex(isChanged);
    const bytes = after.slice(offset, after.findLastIndex(isChanged) + 1);
    this.#writer.bytes += bytes.length;
    this.#push([OVERWRITE, handle, offset, bytes]);
  }

  /** A key keeps its place only if it follows the kept keys before it. Every other key is deleted, and added again. */
  #writeEntries({ handle, kind, original, now }: Target): void {
    const before = contentsOf(original, kind);
    const after = contentsOf(now, kind);
    const stride = hasPairs(kind) ? 2 : 1;
    const deletions: OpenStep = [DELETE, handle];
    const writes: OpenStep = [stride === 2 ? SET : ADD, handle];
    let old = 0;
    for (let at = 0; at < after.length; at += stride) {
      for (; old < before.length && !isCopyOf(after[at], before[old]); old += stride)
        deletions.push(this.#value(copyOf(before[old])));
      const former = before[old + 1];
      const isSame = old < before.length && (stride === 1 || isCopyOf(after[at + 1], former));
      old += stride;
      if (isSame) continue;
      writes.push(this.#value(after[at]));
      if (stride === 2) writes.push(this.#replacement(after[at + 1], former));
    }
    for (; old < before.length; old += stride) deletions.push(this.#value(copyOf(before[old])));
    this.#push(deletions);
    this.#push(writes);
  }

  #writeRecorded(target: Target, written: ReadonlyMap<unknown, boolean>, isCleared: boolean): void {
    this.#check(target);
    const { handle, kind, original, now } = target;
    const deletions: OpenStep = [isCleared ? CLEAR : DELETE, handle];
    const writes: OpenStep = [kind === "map" ? SET : ADD, handle];
    for (const [key, wasDeleted] of written) {
      const existed = !isCleared && (original as AnySet).has(originalOf(key));
      if (existed && wasDeleted) deletions.push(this.#value(key));
      if (!(now as AnySet).has(key)) continue;
      const isKept = existed && !wasDeleted;
      if (kind === "map") {
        const value = maps.get.call(now, key);
        const former = (original as AnyMap).get(originalOf(key));
        if (!isKept || !isCopyOf(value, former)) writes.push(this.#value(key), this.#replacement(value, former));
      } else if (!isKept) writes.push(this.#value(key));
    }
    this.#push(deletions);
    this.#push(writes);
  }
}

/** A Map may be large, and the fault is usually in what was written to it. */
const refusalIn = (twin: Twin): string => {
  const { kind, copy, collection } = twin;
  const keys = [...(collection?.written?.keys() ?? [])].filter((key) => (copy as AnySet).has(key));
  const isWhole = kind !== "map" || !hasOnlyContents(copy, kind);
  const suspect = isWhole ? copy : new Map(keys.map((key) => [key, maps.get.call(copy, key)]));
  return refusalOf(suspect, pathOf(twin)) ?? `${pathOf(twin)} has another prototype than before`;
};

/** @throws MachineStateError if the changes are not plain data, or exceed `bytesMax`. */
export const differenceOf = (root: Twin, changed: readonly Twin[], bytesMax: number): Difference => {
  const writer = new DifferenceWriter(root, bytesMax);
  for (const twin of changed) {
    try {
      writer.add(twin);
    } catch (error) {
      throw error === unlocatedError ? new MachineStateError(refusalIn(twin)) : error;
    }
  }
  return writer.difference;
};
