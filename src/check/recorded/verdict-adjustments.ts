import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

/** Returns the verdict `unknown` if no operation completed, since such a history tests nothing. */
export const unknownIfNoResults = ({ operations }: RecordedHistory): RecordedVerdict | undefined => {
  if (operations.some(({ outcome }) => outcome === "ok" || outcome === "refused")) return undefined;
  const what = operations.length === 0 ? "no client called anything" : "no operation has a result";
  return { verdict: "unknown", reason: `never exercised: ${what}` };
};

/** The history with each missing invocation moved to just before its completion. */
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
 * Checks a history in which some invocations were not recorded. The first check assumes that they happened as early as
 * possible. If the history holds, a second check assumes that they happened as late as possible. If the two checks
 * disagree, the verdict is unknown.
 */
export const withMissingCalls = (
  history: RecordedHistory,
  check: (history: RecordedHistory) => RecordedVerdict,
): RecordedVerdict => {
  const verdict = check(history);
  if (verdict.verdict !== "holds" || (history.callsMissing ?? 0) === 0) return verdict;
  if (check(withInstantCalls(history)).verdict !== "violated") return verdict;
  return { verdict: "unknown", reason: "the verdict depends on the times of calls that were not recorded" };
};

/** Replaces process numbers in a verdict's messages with client names. */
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
