/**
 * A step ends when its handler returns. So the code after an `await` would run outside of every step, where no host or
 * property sees it, and an exception would only reject the promise.
 *
 * @throws TypeError if `result`, which a function of a module has returned, is a promise.
 */
export const refusePromise = (result: unknown, handler: { readonly name: string }, module: string): void => {
  const promise = result as Partial<PromiseLike<unknown>> | null | undefined;
  if (typeof promise?.then !== "function") return;
  // A later rejection would end the whole process, and hide this error.
  promise.then(undefined, () => undefined);
  throw new TypeError(
    `${handler.name || "a handler"} of the module "${module}" returns a promise. Remove async and await: keep what you wait for in the state, and continue in the handler of the message or timer`,
  );
};
