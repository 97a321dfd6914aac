/** The outcome of a promise, or `fallback` if the promise is still pending after `ms`. */
export const within = <T>(promise: Promise<T>, ms: number, fallback: T): Promise<T> =>
  new Promise((resolve, reject) => {
    const late = setTimeout(() => resolve(fallback), ms);
    promise.finally(() => clearTimeout(late)).then(resolve, reject);
  });
