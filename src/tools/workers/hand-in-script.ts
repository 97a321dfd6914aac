/** The name of a compiled hand-in in stack traces. */
export const handInScript = "compiled-hand-in";
