/**
 * A step ends when its handler returns. So the code after an `await` would run outside of every step, where no host or
 * property sees it, and an exception would only reject the promise.
 *
 * @throws TypeError if `result`, which the function `who` has returned, is a promise.
 */
export const refusePromise = (result: unknown, who: string, remedy: string): void => {
  if (!isPromise(result)) return;
  // A later rejection would end the whole process, and hide this error.
  result.then(undefined, () => undefined);
  throw new TypeError(`${who} returns a promise. Remove async and await: ${remedy}`);
};

const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function";

/** Refuses a promise from a function of a module. */
export const refusePromiseOf = (result: unknown, handler: { readonly name: string }, module: string): void => {
  if (!isPromise(result)) return;
  const remedy = "keep what you wait for in the state, and continue in the handler of the message or timer";
  refusePromise(result, `${handler.name || "a handler"} of the module "${module}"`, remedy);
};
