import { equal, hashPlain53, type NodeId, type Signed, toHex53 } from "../../../../model/index.ts";
import { isUint8Array } from "../../../../model/plain/realm.ts";
import type { Dice } from "./dice.ts";
import { forged, type Knowledge } from "./knowledge.ts";
import { type Fields, isList, isRecord, isSigned, type Part, withItems } from "./message-parts.ts";

/*
 * Replacements for one part of a message. Most stay close to the true value, because a receiver refuses anything else
 * at its first check, and its later checks would go untested.
 */

/** The randomness and the knowledge that a mutation uses. */
export interface Means {
  readonly dice: Dice;
  readonly knowledge: Knowledge;
  /** The number of processes. */
  readonly n: number;
  /** Whether the scalars in fields of this name stay as they are. */
  readonly spares: (name: string) => boolean;
}

/** The digest that simulated protocols use. A traitor can compute it too. */
export const digestOf = (value: unknown): string => toHex53(hashPlain53(value));

const otherThan = (value: unknown, known: readonly unknown[], { dice }: Means): unknown =>
  dice.recent(known.filter((other) => !equal(other, value))) ?? value;

const swapped = (part: Part, means: Means): unknown =>
  otherThan(part.value, means.knowledge.alternativesTo(part), means);

const mutateNumber = (value: number, part: Part, means: Means): unknown => {
  const { dice, knowledge, n } = means;
  const highest = (): number => Math.max(value, ...(knowledge.alternativesTo(part) as readonly number[]));
  return dice.pick([
    () => value + 1,
    () => value + 1,
    () => value - 1,
    // Leadership rotates among the n processes, so one of these offsets turns a view number into a later view with the
    // same leader.
    () => value + 2 + dice.below(n),
    () => Math.max(0, value - 2 - dice.below(n)),
    () => highest() + dice.below(2),
    () => swapped(part, means),
    () => dice.pick([0, 0, value + 100 + dice.below(n)]),
  ])();
};

const mutateText = (value: string, part: Part, means: Means): unknown =>
  means.dice.pick([
    () => swapped(part, means),
    () => swapped(part, means),
    () => otherThan(value, means.knowledge.texts, means),
    () => means.dice.pick([`${value}'`, `${value}'`, "", digestOf([])]),
  ])();

const mutateSignature = (signed: Signed<unknown> & Fields, part: Part, means: Means): unknown => {
  const { dice, knowledge, n } = means;
  const signedBy = (signer: NodeId, body: unknown): unknown =>
    knowledge.sign(signer, body) ?? forged({ ...signed, signer, body });
  // A signed body often contains the id of its signer, so change those fields to the new signer too.
  const claimedBy = (signer: NodeId): unknown => {
    if (!isRecord(signed.body)) return signedBy(signer, signed.body);
    const fields = Object.entries(signed.body).map(([name, value]) => [name, value === signed.signer ? signer : value]);
    return signedBy(signer, Object.fromEntries(fields));
  };
  return dice.pick([
    () => swapped(part, means),
    () => swapped(part, means),
    () => forged(signed),
    () => signedBy(dice.below(n), signed.body),
    () => signedBy(dice.pick(knowledge.keys), signed.body),
    () => claimedBy(dice.pick(knowledge.keys)),
  ])();
};

/**
 * Collects signatures that the traitors can obtain for one body with the shape of `example`. The result is a quorum
 * certificate, or nearly one.
 */
const assembled = (example: Signed<unknown>, { dice, knowledge }: Means): readonly unknown[] => {
  const known = dice.recent(knowledge.alternativesTo({ name: "", value: example })) as Signed<unknown> | undefined;
  const { body } = known ?? example;
  const keys = knowledge.keys.filter(() => dice.chance(0.75));
  return [...knowledge.signaturesOf(body), ...keys.map((signer) => knowledge.sign(signer, body))];
};

const mutateList = (list: Iterable<unknown>, part: Part, means: Means): unknown => {
  const { dice, knowledge } = means;
  const items = [...list];
  const at = dice.below(items.length);
  const known = dice.recent(knowledge.itemsOf(part.name));
  if (items.length === 0)
    return known === undefined || dice.chance(0.3) ? swapped(part, means) : withItems(list, [known]);
  if (dice.chance(0.15)) return swapped(part, means);
  const item = items[at];
  const changed = dice.pick<() => readonly unknown[]>([
    () => [],
    () => items.filter((_, index) => index !== at),
    () => (dice.chance(0.5) ? items.slice(0, Math.max(1, at)) : items.slice(Math.max(1, at))),
    () => [...items, item],
    () => items.map((one, index) => (index === (at + 1) % items.length ? item : one)),
    () => items.map(() => item),
    () => (dice.chance(0.5) ? [...items].reverse() : [...items.slice(1), items[0]]),
    () => (dice.chance(0.5) ? [...items, known ?? item] : [known ?? item, ...items]),
    () => (isSigned(item) ? assembled(item, means) : [item]),
  ])();
  return withItems(list, changed);
};

/** A value of the wrong type, or a record with a field too few or too many. */
const malformed = ({ value }: Part, { dice }: Means): unknown => {
  if (typeof value === "number") return dice.pick([-1, value + 0.5, String(value), null]);
  if (!isRecord(value) || isSigned(value) || dice.chance(0.3)) return dice.pick([null, 0, "", [], {}]);
  const missing = dice.pick(Object.keys(value));
  if (dice.chance(0.3)) return { ...value, extra: 0 };
  return Object.fromEntries(Object.entries(value).filter(([name]) => name !== missing));
};

/**
 * A replacement for one part of a message. Returns the original value if the field is spared or no alternative is
 * known.
 */
export const mutated = (part: Part, means: Means): unknown => {
  const { value } = part;
  if (typeof value !== "object" && part.parent !== null && means.spares(part.name)) return value;
  if (means.dice.chance(0.04)) return malformed(part, means);
  if (typeof value === "number") return mutateNumber(value, part, means);
  if (typeof value === "string") return mutateText(value, part, means);
  if (typeof value === "boolean") return !value;
  if (isList(value)) return mutateList(value, part, means);
  if (isSigned(value)) return mutateSignature(value, part, means);
  if (isRecord(value) || isUint8Array(value)) return swapped(part, means);
  // Null stands for a value that is absent.
  return otherThan(value, means.knowledge.texts, means);
};
