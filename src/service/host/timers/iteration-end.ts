let tasks: (() => void)[] = [];
/**
 * The `setImmediate` function with which the pending tasks were scheduled. If it has been replaced since, they are
 * scheduled again: a user's test may install fake timers and discard their callbacks, which must not stall later tests.
 */
let scheduledWith: typeof setImmediate | undefined;

const runTasks = (): void => {
  const due = tasks;
  tasks = [];
  let done = 0;
  try {
    while (done < due.length) due[done++]!();
  } finally {
    // If a task throws, schedule the remaining tasks again, so that their connections don't stall.
    for (const task of due.slice(done)) atIterationEnd(task);
  }
};

/**
 * Runs a task after the input of this iteration of the event loop. All tasks share one `setImmediate`, since a process with
 * hundreds of connections would otherwise pay for one with each message.
 */
export const atIterationEnd = (task: () => void): void => {
  tasks.push(task);
  if (tasks.length > 1 && scheduledWith === setImmediate) return;
  scheduledWith = setImmediate;
  setImmediate(runTasks);
};
