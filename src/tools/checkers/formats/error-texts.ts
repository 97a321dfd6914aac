/*
 * Clients report some answers as errors: a missing key, an empty queue, a failed comparison. Treating these errors as
 * timeouts would hide a lost write. But treating a real timeout as such an answer would invent an answer. An error
 * therefore counts as a certain answer only if its whole text is a known phrase.
 */

import { isMap } from "./record-fields.ts";

/** The answer that an error really means. `isCertain` is false if the error only resembles a known phrase. */
export interface ErrorMeaning {
  readonly kind: "absent" | "empty" | "mismatch";
  readonly isCertain: boolean;
}

const noError =
  /^(?:|ok|okay|success|successful|succeeded|none|null|nil|<nil>|no[-_ ]?error|err[-_ ]?none|n\/?a|nan|undefined|false|0|200(?: ok)?|-)$/i;

const entry = "(?:key|value|item|entry|record|row|object|document|element)s?";
const missing = "(?:(?:was |is )?not ?found|(?:does not|doesn t|doesnt|not) exists?)";

/** If one of these words occurs, the request may never have reached the data. */
const infrastructure =
  /\b(?:leader|primary|master|node|host|server|peer|replica|member|quorum|region|shard|partition|route|session|lease|connection|table|relation|database|bucket|method|handler|service|request|response|reply|timeout|timed out|deadline|unknown|indeterminate|unavailable|retry)\b/;

interface Phrases {
  readonly kind: ErrorMeaning["kind"];
  /**
   * Phrases that say what is missing or mismatched, such as "key not found". Their meaning is certain even if the key
   * or the compared values follow them.
   */
  readonly specific: string;
  /** Phrases whose meaning is certain only if no other text follows them. */
  readonly bare: string;
  /** Words that suggest the meaning, but never make it certain. */
  readonly vague: string;
}

const phrases: readonly Phrases[] = [
  {
    kind: "mismatch",
    specific: "precondition failed|(?:cas|compare|value) mismatch|(?:compare|comparison) failed",
    bare: "412(?: precondition failed)?|mismatch",
    vague: "conditional check failed|cas failed",
  },
  {
    kind: "empty",
    specific: "queue (?:is )?empty|empty queue",
    bare: "empty|no (?:message|element|item)s?",
    vague: "nothing to dequeue",
  },
  {
    kind: "absent",
    specific: `${entry} ${missing}|no such ${entry}|no (?:rows|documents) in result(?: set)?|keynotfound|nosuchkey|keeper error code no node(?: for .*)?`,
    bare: `404|enoent|(?:404 )?${missing}|(?:${entry} (?:is )?)?(?:missing|absent)|redis nil|no ?node|no ?key`,
    vague: `no such|no ${entry}|no results?|^unknown key`,
  },
];

const patterns = phrases.map(({ kind, specific, bare, vague }) => ({
  kind,
  specific: new RegExp(`^(?:${specific})$`),
  whole: new RegExp(`^(?:${specific}|${bare})$`),
  named: new RegExp(`\\b(?:${specific})\\b|^unknown key$${kind === "absent" ? `|\\bkey .+ ${missing}` : ""}`),
  hinted: new RegExp(`\\b(?:${bare}|${vague})\\b`),
}));

/** Words that libraries put around an error, and that say nothing about it. */
const labels = /^(?:(?:err|error|rpc|code|http|status|etcdserver|sql|mongo)(?: |$))+| (?:error|exception)$/g;

const textOf = (error: unknown): string => {
  if (typeof error === "string") return error.trim();
  const parts = Array.isArray(error) ? error : isMap(error) ? Object.values(error) : undefined;
  if (parts === undefined) return `${error ?? ""}`;
  return parts
    .map(textOf)
    .filter((text) => !noError.test(text))
    .join(": ");
};

/** The text of a recorded error; undefined for the usual ways to say that there was none. */
export const errorTextOf = (error: unknown): string | undefined => {
  if (error === undefined || error === null) return undefined;
  const text = textOf(error);
  return noError.test(text) ? undefined : text;
};

/**
 * Only this many characters of an error are examined. Longer errors are stack traces, whose words say nothing about the
 * answer.
 */
const examinedMax = 200;

const wordsOf = (text: string): string =>
  text
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim()
    .toLowerCase();

/** Splits an error at its colons, and removes the `labels` and the name of the key from each part. */
const partsOf = (error: string, key: string): readonly string[] =>
  error
    .replace(/^rpc error: code = NotFound desc =/, "key not found:")
    .replace(/\b(key) ("[^"]*"|'[^']*'|\S+) (?=not found|does not exist)/gi, (text, word, name) =>
      /^["']/.test(name) || wordsOf(name) === key ? `${word} ` : text,
    )
    .split(/(?<!^redis):/)
    .map((part) => wordsOf(part).replace(labels, ""))
    .filter((part) => part !== "");

/** The ways in which an error shows the values of a failed comparison. */
const comparison =
  /^(?:(?:expected|wanted|want) \S+ (?:but )?(?:had|has|got|found|was|actual) \S+|current value \S+ is not \S+|(?:expected |current )?value does not match)$/;

/**
 * Determines which answer an error means. Returns undefined if the error does not look like an answer. The error may
 * mention `key`, the key of the call. Any other detail makes the meaning uncertain, because it may say that the call
 * failed.
 */
export const meaningOf = (error: string, key: unknown = ""): ErrorMeaning | undefined => {
  const examined = error.slice(0, examinedMax);
  const keyWords = wordsOf(textOf(key));
  const [head = "", ...details] = partsOf(examined, keyWords);
  const words = wordsOf(examined);
  const namesKey = (part: string): boolean => part === keyWords || part === `key ${keyWords}`;
  for (const { kind, specific, whole } of patterns) {
    const isDetail = (part: string): boolean =>
      namesKey(part) || (kind === "mismatch" && comparison.test(part) && !infrastructure.test(part));
    const isAbout = (part: string): boolean => whole.test(part) || (specific.test(head) && isDetail(part));
    // A key may contain colons.
    const isOfKey = specific.test(head) && namesKey(details.join(" "));
    if (whole.test(head) && (isOfKey || details.every(isAbout))) return { kind, isCertain: examined === error };
  }
  const isOfData = !infrastructure.test(words);
  const resembled =
    patterns.find(({ named }) => named.test(words) || named.test(head)) ??
    patterns.findLast(({ hinted }) => isOfData && hinted.test(words));
  return resembled && { kind: resembled.kind, isCertain: false };
};
