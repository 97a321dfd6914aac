/** Microseconds per millisecond. Virtual time is in microseconds; scenarios, protocols and traces use milliseconds. */
export const microseconds = 1000;
