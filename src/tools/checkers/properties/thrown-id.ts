/** The id under which an exception in a handler is reported, like a violated property. */
export const thrownId = "protocol";
