import { sentenceOf } from "../../tools/trace/index.ts";
import { transferableIn } from "../../tools/trace/scene/scene.ts";
import type { Answers, Question, Reply, ShownRun } from "./worker-messages.ts";

const heartbeatMs = 1_000;

/** Answers the page's questions, in a worker. `textOf` words an error. */
export const answerQuestions = (
  port: Pick<MessagePort, "postMessage" | "addEventListener">,
  answers: Partial<Answers>,
  textOf: (thrown: unknown) => string,
): void => {
  // Bound now, because these globals are removed before code from a file runs.
  const post: (reply: Reply, options?: StructuredSerializeOptions) => void = port.postMessage.bind(port);
  const repeat = setInterval.bind(globalThis);
  port.addEventListener("message", async ({ data: { kind, ask } }: MessageEvent<Question>) => {
    // Heartbeats go on while code is downloaded, and stop while a run keeps the worker busy.
    const heartbeats = repeat(() => post("alive"), heartbeatMs);
    post("alive");
    try {
      const answer = await answers[kind]!(ask as never);
      const scene = (answer as Partial<ShownRun> | null)?.scene;
      post({ answer }, { transfer: scene === undefined ? [] : transferableIn(scene) });
    } catch (thrown) {
      // The message may begin with an identifier of the user's, which must keep its case.
      post({ error: sentenceOf(textOf(thrown)) });
    } finally {
      clearInterval(heartbeats);
    }
  });
};
