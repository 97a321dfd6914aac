import { PropertyError } from "../../../tools/simulator/engine/recorder.ts";
import { isThrownByHandIn } from "../../../tools/simulator/scenario/graders-modules.ts";

/**
 * Whether an exception that has ended a search is the student's, as one from `init` is. A property runs inside the
 * handler whose event it observes.
 */
export const isFailureOfHandIn = (thrown: unknown): boolean =>
  !(thrown instanceof PropertyError) && isThrownByHandIn(thrown);
