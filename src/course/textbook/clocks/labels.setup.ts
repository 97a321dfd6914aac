import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for timestamps and clock readings. */
export const clockLabels: Labels = {
  "time, node": "({time}, {node:process})",
  "time, counter": "({time}, {counter})",
  "message, stamp": "{message}, stamp {stamp}",
  "indication local": "local({0}), stamp {1}",
  "indication sent": "sent({1}), stamp {2}",
  "timeout answer": "answer({0:process})",
  "indication estimate": "{1:text}: offset {0.offset} ms, delay {0.delay} ms",
  "timeout patience": "for replies",
  adjust: "adjust({byMs} ms)",
  "indication adjust": "adjust({0} ms, error at most {1} ms)",
  "indication stepped": "steps by {0} ms",
  "indication slewing": "slews by {0} ms",
  "indication panicked": "panics: off by {0} ms",
  "indication time": "time({0})",
  grant: "grant({term} ms)",
  tell: "tell({told?}, t2 {t2?}, t3 {t3?})",
  ask: "ask({asked?}, t1 {t1?})",
  "indication deliver": "deliver({1}), stamp {2}",
};
