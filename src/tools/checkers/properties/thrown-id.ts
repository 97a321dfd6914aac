/** The id under which an exception in a handler is reported, like a violated property. */
export const thrownId = "protocol";

/** The `text` of the verdict with that id if a handler does not return. */
export const everyStepEnds = "Every step ends.";
