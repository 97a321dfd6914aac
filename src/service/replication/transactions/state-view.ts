/*
 * A view turns the state of one moment into changes that build it, slice by slice, while decisions go on changing the
 * state. Replicas compare hashes of these slices, so a change to how they are cut needs a new feature.
 */
import { type Changes, CREATE, type Step } from "./changes.ts";
import { contentsOf, kindOf } from "./containers.ts";
import { newWriter, sliceBytes, type ValueSource, type ValueWriter, writeFill, writeValue } from "./value-writer.ts";

export interface StateView {
  readonly root: object;
  /** Whether user code has made this state. Otherwise changes have built it, so it is plain data. */
  readonly isUnchecked: boolean;
  readonly writer: ValueWriter;
  /** The former contents of the containers that changed before a slice had read them. */
  readonly former: Map<object, readonly unknown[]>;
}

export const viewOf = (root: object, isUnchecked = false): StateView => ({
  root,
  isUnchecked,
  writer: newWriter(),
  former: new Map(),
});

/** Must be called before each change of a container, as long as the view is incomplete. */
export const preserve = ({ writer, former }: StateView, container: object): void => {
  if (!writer.handles.has(container) && !former.has(container))
    former.set(container, contentsOf(container, kindOf(container)!));
};

export const isComplete = ({ writer }: StateView): boolean => writer.created > 0 && writer.unfilled.length === 0;

/** The next slice of an incomplete view. @throws unlocatedError if the state is not plain data. */
export const sliceOf = ({ root, isUnchecked, writer, former }: StateView): Changes => {
  const source: ValueSource = {
    isUnchecked,
    handleOf: () => undefined,
    contentsOf: (container, kind) => former.get(container) ?? contentsOf(container, kind),
  };
  writer.bytes = 0;
  const steps: Step[] = writer.created === 0 ? [[CREATE, 0, writeValue(writer, source, root)]] : [];
  while (writer.unfilled.length > 0 && writer.bytes < sliceBytes) steps.push(writeFill(writer, source, sliceBytes));
  return steps;
};
