import type { RecordedHistory } from "../formats/recorded-history.ts";
import { processNoun, processText } from "../process-text.ts";
import { renamingOf } from "./recorded-names.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

const numberedProcess = new RegExp(`\\b${processNoun} (\\d+)\\b`, "g");

/** Gives the clients and functions in a verdict's messages the names that they have in the history. */
export const withNames = (history: RecordedHistory, verdict: RecordedVerdict): RecordedVerdict => {
  const renamed = renamingOf(history);
  const named = (text: string): string =>
    renamed(text).replace(numberedProcess, (found, number: string) => {
      const name = history.clients?.get(Number(number));
      return name === undefined ? found : processText(name);
    });
  const { reason, culprit, anomalies } = verdict;
  return {
    ...verdict,
    ...(reason === undefined ? {} : { reason: named(reason) }),
    ...(culprit === undefined ? {} : { culprit: { ...culprit, sentence: named(culprit.sentence) } }),
    ...(anomalies === undefined
      ? {}
      : { anomalies: anomalies.map(({ kind, sentence }) => ({ kind, sentence: named(sentence) })) }),
  };
};
