import type { Trace } from "../../../model/index.ts";
import { isTypoOf } from "../../../model/text/typo.ts";
import { childrenOf, type Part, rootOf } from "../../simulator/faults/traitors/message-parts.ts";
import type { Setup } from "../../simulator/index.ts";
import { isTreason } from "../../trace/view/lies.ts";

const wordsOf = (part: Part): readonly string[] => [
  ...(/^(?:kind|type)$/.test(part.name) && typeof part.value === "string" ? [part.value] : []),
  ...childrenOf(part).flatMap((child) => [child.name, ...wordsOf(child)]),
];

/** The kinds and the names of fields in what the correct processes of a run have sent. */
export const genuineWordsIn = ({ events }: Trace): readonly string[] => {
  const traitors = new Set(events.filter(isTreason).map(({ node }) => node));
  const sends = events.filter(({ kind, node }) => kind === "send" && !traitors.has(node));
  return [...new Set(sends.flatMap(({ data }) => wordsOf(rootOf(data))))];
};

/** A protocol drops a misspelt lie, so the search would hold without having tried it. */
export const vocabularyDoubts = ({ vocabulary = [] }: Setup, genuine: ReadonlySet<string>): readonly string[] =>
  [...new Set(vocabulary.flatMap(({ body }) => wordsOf(rootOf(body))))].flatMap((word) => {
    const meant =
      genuine.has(word) || word.endsWith("[]") ? undefined : [...genuine].find((one) => isTypoOf(word, one));
    return meant === undefined ? [] : `The vocabulary has "${word}", but correct processes send "${meant}".`;
  });
