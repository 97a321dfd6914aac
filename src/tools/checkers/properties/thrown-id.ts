/** The id under which an exception in a handler is reported, like a violated property. */
export const thrownId = "protocol";

/** The `text` of the verdict with that id if a handler does not return. */
export const everyStepEnds = "Every step ends.";

const throws = " throws: ";

/** The clause of the violation with that id if a handler of `process` throws. */
export const exceptionClause = (process: string, exception: string): string =>
  `process ${process}${throws}${exception}`;

/** Whether `exceptionClause` wrote a clause. This only chooses between two headings. */
export const isExceptionClause = (clause: string): boolean => clause.includes(throws);
