/** Which user code is running at the moment. */
export const activities = { none: 0, handler: 1, workload: 2, judging: 3 } as const;

/**
 * Tells a watchdog on another thread whose code this thread is running. An endless loop counts as a bug of the protocol
 * only if it is in a handler. The watchdog replaces the array by shared memory. Long work calls `beat`
 * to show that it makes progress.
 */
export const activity: { word: Int32Array; beat(): void } = { word: new Int32Array(1), beat() {} };
