// The worker of the page. It runs the simulator, so that the page stays responsive and can stop a run that loops.
import { answerQuestions } from "./answer-questions.ts";
import { Engine } from "./engine.ts";
import { userLineOf } from "./user-scenario.ts";

// The worker's name holds the code version. The clock is bound now, because code from a file runs without it.
const { answers } = new Engine(self.name, performance.now.bind(performance));

answerQuestions(self as unknown as MessagePort, answers, (thrown) => {
  const message = thrown instanceof Error ? thrown.message : String(thrown);
  const line = userLineOf(thrown);
  return line === undefined || message.includes(line) ? message : `${line}: ${message}`;
});
