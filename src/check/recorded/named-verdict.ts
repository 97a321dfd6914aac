import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

/** The verdict on a history in which no operation has an answer: nothing there can be wrong, or right. */
export const nothingAnswered = ({ operations }: RecordedHistory): RecordedVerdict | undefined => {
  if (operations.some(({ outcome }) => outcome === "ok" || outcome === "refused")) return undefined;
  const what = operations.length === 0 ? "no client called anything" : "no operation has an answer";
  return { verdict: "unknown", reason: `never exercised: ${what}` };
};

/** The same history as if each call without a record had been made just before its answer. */
const withInstantCalls = (history: RecordedHistory): RecordedHistory => ({
  ...history,
  callsMissing: 0,
  operations: history.operations.map((operation) =>
    operation.invokeOffset === operation.returnOffset && operation.returnEvent !== undefined
      ? { ...operation, invokeEvent: operation.returnEvent - 0.25 }
      : operation,
  ),
});

/**
 * The verdict on a history some of whose calls were not recorded. They may have been made at any time before: where it
 * holds for that reason only, it is unknown.
 */
export const withMissingCalls = (
  history: RecordedHistory,
  judge: (history: RecordedHistory) => RecordedVerdict,
): RecordedVerdict => {
  const verdict = judge(history);
  if (verdict.verdict !== "holds" || (history.callsMissing ?? 0) === 0) return verdict;
  if (judge(withInstantCalls(history)).verdict !== "violated") return verdict;
  return { verdict: "unknown", reason: "it depends on when the calls were made that were not recorded" };
};

/** A verdict whose sentences call clients by their names. */
export const withNames = ({ clients }: RecordedHistory, verdict: RecordedVerdict): RecordedVerdict => {
  if (clients === undefined || clients.size === 0) return verdict;
  const named = (text: string): string =>
    text.replace(/\bprocess (\d+)\b/g, (found, number: string) => {
      const name = clients.get(Number(number));
      return name === undefined ? found : `process ${name}`;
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
