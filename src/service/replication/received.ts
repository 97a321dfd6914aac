import { clone } from "../../model/index.ts";

/**
 * A part of a message, as a state machine gets it: a copy that it may change. A real transport has decoded such a copy
 * already. The simulator freezes the sender's object and delivers that.
 */
export const received = <T>(value: T): T => (Object.isFrozen(value) ? clone(value) : value);
