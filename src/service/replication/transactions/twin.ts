/*
 * User code never sees the replicated state. It works on a *draft*: a second copy, made of ordinary objects. A *twin*
 * ties a container of the state, the original, to its copy in the draft.
 *
 * Writes to objects and arrays can't be observed, so a transaction compares all that user code could have *reached*: the
 * root, and whatever the draft's Maps have handed out, each with all its parts except the values of further Maps.
 */
import { type AnyMap, type AnySet, isContainer, type Kind, maps, sets } from "./containers.ts";

export interface Draft {
  /** Identifies the current transaction, or the time between two. */
  round: number;
  reached: Twin[];
  /** An array or object of at least `largeSize` that this round has reached. */
  large: Twin | null;
  /** The Maps and Sets that have had misplaced keys since the last transaction began. */
  readonly disordered: Set<Twin>;
  /** Set if user code has made a copy unusable, for example by freezing it. A new draft then replaces this one. */
  isDiscarded: boolean;
}

/** What a twin knows about a Map or a Set. */
export interface Collection {
  /** Whether containers have ever been among its keys, and among its values. */
  hasObjectKeys: boolean;
  hasObjectValues: boolean;
  /** The keys that this round has written, in the order of their last insertion, and whether each was once deleted. */
  written: Map<unknown, boolean> | null;
  isCleared: boolean;
  /** The original's keys whose deletion was undone. That has left them at the end of the copy. */
  misplaced: Set<unknown> | null;
}

export interface Twin {
  readonly draft: Draft;
  readonly kind: Kind;
  readonly original: object;
  readonly copy: object;
  readonly collection: Collection | null;
  /** The last round that reached it. The next three fields say where, and are valid only in that round. */
  round: number;
  parent: Twin | null;
  /** The field, the index or the copy's key in the parent. If `isKey`, its position among the parent's keys. */
  key: unknown;
  isKey: boolean;
}

class Itself {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: this is how an existing object gets a private field.
    return object;
  }
}

/** No copy, comparison or enumeration sees a private field, and it is several times faster than a WeakMap. */
class Tie extends Itself {
  #twin: Twin | undefined;

  static twinOf(object: object): Twin | undefined {
    return #twin in object ? object.#twin : undefined;
  }

  static set(object: object, twin: Twin): void {
    const tied = #twin in object ? object : new Tie(object);
    tied.#twin = twin;
  }
}

/** The twin of an original or of a copy. Undefined for a container that user code has just made. */
export const twinOf: (container: object) => Twin | undefined = Tie.twinOf;

export const tie = (twin: Twin): void => {
  Tie.set(twin.original, twin);
  Tie.set(twin.copy, twin);
};

/** The counterpart in the draft of a value of the state. */
export const copyOf = (value: unknown): unknown => (isContainer(value) ? twinOf(value)!.copy : value);

/** The counterpart in the state of a value of the draft. A new container has none, and stands for itself. */
export const originalOf = (value: unknown): unknown =>
  isContainer(value) ? (twinOf(value)?.original ?? value) : value;

/** Whether a value of the draft is the counterpart of a value of the state. */
export const isCopyOf = (value: unknown, original: unknown): boolean => Object.is(value, copyOf(original));

/** Gives the copy of a Map or a Set the contents of the original, in their order. */
export const refillCollection = ({ kind, original, copy, collection }: Twin): void => {
  collection!.misplaced = null;
  if (kind === "set") {
    sets.clear.call(copy);
    for (const member of original as AnySet) sets.add.call(copy, copyOf(member));
  } else {
    maps.clear.call(copy);
    (original as AnyMap).forEach((value, key) => void maps.set.call(copy, copyOf(key), copyOf(value)));
  }
};
