/* Keeps track of the copies that user code can get at. Only those need to be compared afterwards. */
import { type AnySet, type Fields, isContainer } from "./containers.ts";
import { type Twin, twinOf } from "./twin.ts";
import { differs, undo } from "./undo.ts";

const mark = (twin: Twin, parent: Twin | null, key: unknown, isKey: boolean): void => {
  const { draft } = twin;
  if (twin.round === draft.round) return;
  twin.round = draft.round;
  twin.parent = parent;
  twin.key = key;
  twin.isKey = isKey;
  draft.reached.push(twin);
  // A timer or a promise of an earlier call may have written to the copy since.
  if (differs(twin)) undo(twin);
};

const markKeys = (twin: Twin): void => {
  let position = 0;
  for (const key of (twin.original as AnySet).keys()) {
    if (isContainer(key)) mark(twinOf(key)!, twin, position, true);
    position++;
  }
};

const largeSize = 10_000;

const markParts = (twin: Twin): void => {
  const { kind, original, collection } = twin;
  let size = 0;
  if (kind === "object") {
    for (const key in original) {
      size++;
      const part = (original as Fields)[key];
      if (isContainer(part)) mark(twinOf(part)!, twin, key, false);
    }
  } else if (kind === "array") {
    const items = original as unknown[];
    for (; size < items.length; size++) {
      const item = items[size];
      if (isContainer(item)) mark(twinOf(item)!, twin, size, false);
    }
  } else if (collection?.hasObjectKeys === true) markKeys(twin);
  if (size >= largeSize) twin.draft.large = twin;
};

/** Records that user code has got a copy, and so can get at its parts. `parent` is null if it is unknown from where. */
export const reach = (twin: Twin, parent: Twin | null, key: unknown): void => {
  const { reached } = twin.draft;
  let next = reached.length;
  mark(twin, parent, key, false);
  while (next < reached.length) markParts(reached[next++]!);
};
