import { describe, encode, type Signed } from "../../../model/index.ts";
import { abridged } from "../../../model/text/lists.ts";
import { isRecord, isSigned, mapChildren, placesOf, rootOf } from "../../simulator/faults/traitors/message-parts.ts";
import { verifySymbolically } from "../../simulator/index.ts";
import type { Exploration } from "../exploration.ts";
import type { CarriedMessage } from "../states/node-image.ts";

/** What a search left out. With a `clause`, the search proves nothing. `notTried` only qualifies its result. */
export interface Omissions {
  readonly clause?: string;
  readonly notTried?: string;
}

/** An entry of the vocabulary, and the messages that a search made of it. */
interface Entry {
  readonly at: number;
  readonly body: unknown;
  readonly messages: readonly CarriedMessage[];
  readonly hadEffect: boolean;
  /** Whether it made a top module write to disk or indicate something. */
  readonly wasActedOn: boolean;
}

const listedMax = 8;
const shownMax = 120;

const keyOf = (value: unknown): string => encode(value).join();
const wordKeyOf = ({ channel, keys, body }: CarriedMessage): string => keyOf([channel, keys, body]);
const outlineOf = (body: unknown): string => (isRecord(body) ? `{${Object.keys(body).sort().join()}}` : typeof body);

const signaturesIn = (body: unknown): readonly Signed<unknown>[] =>
  placesOf(body).flatMap((parts) => parts.map(({ value }) => value).filter(isSigned));

const withSortedFields = (value: unknown): unknown => {
  const mapped = mapChildren(rootOf(value), (child) => withSortedFields(child.value));
  return isRecord(mapped) ? Object.fromEntries(Object.entries(mapped).sort(([a], [b]) => (a < b ? -1 : 1))) : mapped;
};

/** Shows a message as the user would write it in a vocabulary. */
const entryText = (body: unknown): string => describe(withoutProofs(body), shownMax);

const withoutProofs = (value: unknown): unknown => {
  const mapped = mapChildren(rootOf(value), (child) => withoutProofs(child.value));
  return isSigned(mapped) ? Object.fromEntries(Object.entries(mapped).filter(([name]) => name !== "proof")) : mapped;
};

/** A signature covers the order of fields, so an entry with another order never gets the signature that it means. */
const misorderIn = (entries: readonly Entry[], genuine: readonly CarriedMessage[]): string | null => {
  const listed = entries.flatMap(({ at, messages }) =>
    signaturesIn(messages[0]?.body).map(({ body }) => ({ at, body })),
  );
  if (listed.length === 0) return null;
  const exact = new Set(listed.map(({ body }) => keyOf(body)));
  const sorted = new Map(listed.toReversed().map(({ at, body }) => [keyOf(withSortedFields(body)), at]));
  for (const { body } of genuine.flatMap((message) => signaturesIn(message.body))) {
    const at = exact.has(keyOf(body)) ? undefined : sorted.get(keyOf(withSortedFields(body)));
    if (at !== undefined)
      return `item ${at} of the vocabulary can't get its signatures, because the order of signed fields matters. Write them as the protocol signs them: ${entryText(body)}`;
  }
  return null;
};

/**
 * Whether some entry is evidently written in the protocol's format: it is a message that correct processes send, or it
 * had an effect. A link may record a message that lacks its envelope. So an effect counts only if a top module acted on
 * the entry, or if the entry has the outer fields of a correct message.
 */
const fitsProtocol = (entries: readonly Entry[], genuine: readonly CarriedMessage[]): boolean => {
  if (entries.some(({ wasActedOn }) => wasActedOn)) return true;
  const outlines = new Set(genuine.map(({ body }) => outlineOf(body)));
  if (entries.some(({ hadEffect, body }) => hadEffect && (outlines.size === 0 || outlines.has(outlineOf(body)))))
    return true;
  const words = new Set(genuine.map(wordKeyOf));
  return entries.some(({ messages }) => messages.some((message) => words.has(wordKeyOf(message))));
};

const misfitText = (example: CarriedMessage | undefined): string =>
  "no entry of the vocabulary was accepted as a message of the protocol. Write the entries as the network carries " +
  `messages${example === undefined ? "" : `, such as ${entryText(example.body)}`}. If the protocol is right ` +
  "to ignore them all, add a message that a correct process sends or accepts";

const listOf = (entries: readonly Entry[], why: string): readonly string[] => {
  const [first] = entries;
  if (first === undefined) return [];
  const places = entries.map(({ at }) => String(at));
  const items = entries.length === 1 ? "item" : "items";
  return [`${items} ${abridged(places, listedMax)} ${why} (item ${first.at} is ${describe(first.body, shownMax)})`];
};

const idleIn = (entries: readonly Entry[]): Omissions => {
  const idle = entries.filter(({ hadEffect }) => !hadEffect);
  if (idle.length === 0) return {};
  const wasSigned = ({ messages }: Entry): boolean =>
    messages.some(({ body }) => signaturesIn(body).every(verifySymbolically));
  const unsigned = idle.filter((entry) => !wasSigned(entry));
  const lists = [...listOf(unsigned, "never had valid signatures"), ...listOf(idle.filter(wasSigned), "had no effect")];
  return { notTried: `runs in which every entry of the vocabulary matters: ${lists.join(", and ")}` };
};

/**
 * Checks what became of the vocabulary in a complete search. Protocols drop malformed messages, so a misspelt
 * vocabulary would otherwise prove any protocol safe.
 */
export const vocabularyOmissions = ({ injector, local, atoms, prepared, resolved }: Exploration): Omissions => {
  const { vocabulary = [] } = prepared.setup;
  const injects = (resolved.traitors > 0 && resolved.liesMax !== 0) || resolved.forgeriesMax > 0;
  if (injector === null || !injects || vocabulary.length === 0) return {};
  const messageOf = (atom: number): CarriedMessage => atoms.valueOf(atom) as CarriedMessage;
  const genuine = [...new Set(local.sends.data.subarray(0, local.sends.length))].map(messageOf);
  const entries = vocabulary.map(({ body }, at): Entry => {
    const injected = [...injector.byEntry[at]!];
    return {
      at,
      body,
      messages: injected.map(messageOf),
      hadEffect: injected.some((one) => local.hadEffect(one)),
      wasActedOn: injected.some((one) => local.wasActedOn(one)),
    };
  });
  const clause = misorderIn(entries, genuine) ?? (fitsProtocol(entries, genuine) ? null : misfitText(genuine[0]));
  return clause === null ? idleIn(entries) : { clause };
};
