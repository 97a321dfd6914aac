import type { Operation } from "../history.ts";
import type { Specification } from "../specifications/specification.ts";

/** A seeded random generator (xorshift). Each call returns an integer from 0 to `bound - 1`. */
export const seededRandom = (seed: number): ((bound: number) => number) => {
  let state = (seed * 2654435761) | 1;
  return (bound) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % bound;
  };
};

/** Parameters of a random history. */
export interface HistoryShape<Input, Output> {
  readonly operations: number;
  readonly processes: number;
  /** The percentage of indeterminate operations. */
  readonly indeterminate: number;
  input(draw: (bound: number) => number): Input;
  /** A random output, which may be illegal. */
  output(draw: (bound: number) => number, input: Input): Output | undefined;
}

interface Draft<Input, Output> {
  readonly process: number;
  readonly input: Input;
  readonly call: number;
  readonly effect: number;
  readonly end: number;
  readonly isIndeterminate: boolean;
  output?: Output | undefined;
}

const drafts = <Input, Output>(
  draw: (bound: number) => number,
  shape: HistoryShape<Input, Output>,
): Draft<Input, Output>[] => {
  const clocks = Array.from({ length: shape.processes }, () => 0);
  return Array.from({ length: shape.operations }, () => {
    const process = draw(shape.processes);
    const call = clocks[process]! + draw(6);
    const effect = call + draw(8);
    const end = effect + draw(8);
    const isIndeterminate = draw(100) < shape.indeterminate;
    clocks[process] = isIndeterminate ? call + 1 : end + 1;
    return {
      process,
      input: shape.input(draw),
      call,
      effect: isIndeterminate ? call + draw(60) : effect,
      end,
      isIndeterminate,
    };
  });
};

/**
 * Generates a random history. Half of the histories come from an atomic object, and half have arbitrary outputs. Then,
 * with probability 1/2, one output is replaced by a random one. Equal timestamps are common.
 */
export const randomHistory = <State, Input, Output>(
  seed: number,
  { init, apply }: Specification<State, Input, Output>,
  shape: HistoryShape<Input, Output>,
): Operation<Input, Output>[] => {
  const draw = seededRandom(seed);
  const all = drafts(draw, shape);
  const isArbitrary = draw(2) === 0;
  let state = init();
  for (const draft of all.slice().sort((a, b) => a.effect - b.effect)) {
    if (isArbitrary) draft.output = shape.output(draw, draft.input);
    else if (!draft.isIndeterminate || draw(2) === 0) ({ state, output: draft.output } = apply!(state, draft.input));
  }
  const changed = all[draw(2 * all.length)];
  if (changed !== undefined) changed.output = shape.output(draw, changed.input);
  return all.map(({ process, input, call, end, isIndeterminate, output }) => ({
    process,
    input,
    invokedAt: call,
    ...(isIndeterminate ? {} : { returnedAt: end }),
    ...(isIndeterminate || output === undefined ? {} : { output }),
  }));
};
