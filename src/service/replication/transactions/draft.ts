/* Builds the draft of a state, and keeps it equal to that state while changes are applied. */
import { ADD, applyChanges, type Changes, DELETE, edit, type Handles, OVERWRITE, SET } from "./changes.ts";
import { type AnyMap, type AnySet, type Fields, isContainer, type Kind, kindOf, shallowCopyOf } from "./containers.ts";
import { type Collection, type Draft, type Twin, tie, twinOf } from "./twin.ts";
import { watchedMap, watchedSet } from "./watched-collections.ts";

const newCollection = (): Collection => ({
  hasObjectKeys: false,
  hasObjectValues: false,
  written: null,
  isCleared: false,
  misplaced: null,
});

const blankCopyOf = (original: object, kind: Kind): object => {
  if (kind === "map") return Object.setPrototypeOf(new Map(), watchedMap);
  return kind === "set" ? Object.setPrototypeOf(new Set(), watchedSet) : shallowCopyOf(original, kind);
};

/** Makes twins without recursion, since a state may be as deep as a linked list is long. */
class Copier {
  readonly #draft: Draft;
  /** The twins whose copies still lack their parts. */
  readonly #unfinished: Twin[] = [];

  constructor(draft: Draft) {
    this.#draft = draft;
  }

  /** The copy is complete only after `finish`. */
  copy(value: unknown): unknown {
    if (!isContainer(value)) return value;
    const draft = this.#draft;
    const known = twinOf(value);
    if (known?.draft === draft) return known.copy;
    const kind = kindOf(value)!;
    const copy = blankCopyOf(value, kind);
    const collection = kind === "map" || kind === "set" ? newCollection() : null;
    const twin = { draft, kind, original: value, copy, collection, round: 0, parent: null, key: null, isKey: false };
    tie(twin);
    this.#unfinished.push(twin);
    return copy;
  }

  finish(): void {
    for (let twin = this.#unfinished.pop(); twin !== undefined; twin = this.#unfinished.pop()) {
      const { kind, original, copy } = twin;
      if (kind === "object") this.#copyFields(copy as Fields);
      else if (kind === "array") this.#copyItems(copy as unknown[]);
      else if (kind === "map") for (const pair of original as AnyMap) this.edit(twin, SET, pair);
      else if (kind === "set") this.edit(twin, ADD, [...(original as AnySet)]);
    }
  }

  /** Repeats on the copy what a step has done to the original. */
  edit({ kind, copy, collection }: Twin, operation: number, operands: readonly unknown[]): void {
    if (collection !== null) describeOperands(collection, kind, operation, operands);
    edit(copy, operation, operation === OVERWRITE ? operands : operands.map((operand) => this.copy(operand)));
  }

  #copyFields(copy: Fields): void {
    for (const key in copy) if (isContainer(copy[key])) copy[key] = this.copy(copy[key]);
  }

  #copyItems(copy: unknown[]): void {
    for (let at = 0; at < copy.length; at++) if (isContainer(copy[at])) copy[at] = this.copy(copy[at]);
  }
}

const describeOperands = (
  collection: Collection,
  kind: Kind,
  operation: number,
  operands: readonly unknown[],
): void => {
  for (let at = 0; at < operands.length; at++) {
    if (operation === DELETE) collection.misplaced?.delete(operands[at]);
    else if (!isContainer(operands[at])) continue;
    else if (kind === "map" && at % 2 === 1) collection.hasObjectValues = true;
    else collection.hasObjectKeys = true;
  }
};

/** The twin of a state's root. If the state has no draft, this builds it in one go. */
export const draftOf = (root: object): Twin => {
  if (twinOf(root)?.draft.isDiscarded !== false) {
    const copier = new Copier({ round: 1, reached: [], large: null, disordered: new Set(), isDiscarded: false });
    copier.copy(root);
    copier.finish();
  }
  return twinOf(root)!;
};

/** Must be called after each step that changes a container of a state. */
export const mirror = (container: object, operation: number, operands: readonly unknown[]): void => {
  const twin = twinOf(container);
  if (twin === undefined || twin.draft.isDiscarded) return;
  const copier = new Copier(twin.draft);
  try {
    copier.edit(twin, operation, operands);
  } catch {
    // User code has frozen the copy.
    twin.draft.isDiscarded = true;
  }
  copier.finish();
};

/** Adds a slice to a state that is being built. Its draft grows along, so that no single step has to build it. */
export const buildWithDraft = (handles: Handles, slice: Changes): void => {
  applyChanges(handles, slice, { before: () => undefined, after: mirror });
  draftOf(handles.found[0]!);
};
