import type { Call, Calls, Reply } from "./messages.ts";

const replyTo = async (calls: Calls, { name, args }: Call): Promise<Reply> => {
  try {
    return { kind: "returned", value: await Reflect.apply(calls[name]!, undefined, args) };
  } catch (thrown) {
    return { kind: "threw", message: String(thrown) };
  }
};

/** Makes this worker run the page's calls, one after the other. The page limits how many of them wait. */
export const answerCalls = (calls: Calls): void => {
  let last = Promise.resolve();
  addEventListener("message", ({ data }: MessageEvent<Call>) => {
    last = last.then(async () => postMessage(await replyTo(calls, data)));
  });
};
