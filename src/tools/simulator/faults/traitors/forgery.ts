import { equal, type NodeId } from "../../../../model/index.ts";
import { forged } from "./knowledge.ts";
import { childrenOf, isRecord, isSigned, mapChildren, type Part, placesOf, rootOf } from "./message-parts.ts";
import { digestOf, type Means, mutated } from "./mutations.ts";

/*
 * Builds a lie from a real message by replacing one part and making the rest consistent with it. Other fields that
 * repeat the old value or its digest get the new value or digest. Signed records that contain a change are signed
 * again, if the traitors can obtain the signature.
 */

/**
 * Replaces `from` by `to`. A string is replaced anywhere in a message. Any other scalar is replaced only in fields
 * called `name`.
 */
export interface Substitution {
  readonly name: string;
  readonly from: unknown;
  readonly to: unknown;
}

/** A changed message, and the substitutions that keep later messages consistent with it. */
export interface Forgery {
  readonly body: unknown;
  readonly substitutions: readonly Substitution[];
}

/**
 * What to do if the body under a correct process's signature changes: `keep` the signed part as it was, `claim` it with
 * a traitor's signature, or `fake` a signature that does not verify.
 */
type Fallback = "keep" | "claim" | "fake";

/** The substitutions for the scalars that differ between two values of the same shape. */
const differences = (name: string, from: unknown, to: unknown): readonly Substitution[] => {
  if (isSigned(from) && isSigned(to)) return differences(name, from.body, to.body);
  if (isRecord(from) && isRecord(to))
    return Object.keys(from).flatMap((field) => (field === "kind" ? [] : differences(field, from[field], to[field])));
  if (Array.isArray(from) && Array.isArray(to)) return isSigned(from[0]) ? differences(name, from[0], to[0]) : [];
  return from !== to && typeof from === typeof to && typeof from !== "object" ? [{ name, from, to }] : [];
};

/**
 * Signs a changed record again if the traitors can obtain that signature, and otherwise applies `fallback`. Every
 * record that a forgery rebuilds passes through here, so no changed body keeps its old signature.
 */
const sealed = (before: unknown, after: unknown, fallback: Fallback, { knowledge, dice }: Means): unknown => {
  if (after === before || !isSigned(after)) return after;
  const genuine = knowledge.sign(after.signer as NodeId, after.body);
  if (genuine !== undefined) return genuine;
  if (fallback === "keep") return before;
  return fallback === "claim" ? knowledge.sign(dice.pick(knowledge.keys), after.body) : forged(after);
};

const substitute = (part: Part, substitutions: readonly Substitution[], fallback: Fallback, means: Means): unknown => {
  const { name, value } = part;
  if (name === "kind") return value;
  if (typeof value === "object" && value !== null) {
    const changed = mapChildren(part, (child) => substitute(child, substitutions, fallback, means));
    return sealed(value, changed, fallback, means);
  }
  const found = substitutions.find((one) => one.from === value && (typeof value === "string" || one.name === name));
  return found === undefined ? value : found.to;
};

/**
 * Applies the substitutions of earlier lies to a message. Parts that correct processes signed stay unchanged, unless
 * the traitors have seen a signature for the new body.
 */
export const consistentWith = (body: unknown, substitutions: readonly Substitution[], means: Means): unknown =>
  substitute(rootOf(body), substitutions, "keep", means);

/**
 * Draws the part to change. Most places of a message are deeply nested details, so half of the draws walk down from the
 * root instead, which favours the outer parts.
 */
const drawPart = (message: unknown, { dice }: Means): Part => {
  if (dice.chance(0.5)) return dice.pick(dice.pick(placesOf(message)));
  let part = rootOf(message);
  do {
    const children = childrenOf(part).filter(({ name }) => name !== "kind");
    if (children.length === 0) break;
    part = dice.pick(children);
  } while (dice.chance(0.6));
  return part;
};

/**
 * Rebuilds the message that contains `place`, with the value `other` at that place. At most `levelsMax` levels of
 * enclosing values are made consistent with the change.
 */
export const forgeAt = (place: Part, other: unknown, means: Means, levelsMax: number = Infinity): Forgery => {
  const { dice } = means;
  let part = place;
  let value = other;
  const substitutions = [...differences(part.name, part.value, value)];
  const fallback = dice.pick<Fallback>(["claim", "fake"]);
  const fallbackElsewhere = dice.pick<Fallback>(["keep", "keep", fallback]);
  // How many enclosing levels are made consistent. A partly consistent lie tests the checks that compare two fields.
  let levels = Math.min(levelsMax, dice.pick([0, 1, 2, 3, Infinity, Infinity, Infinity]));
  while (part.parent !== null) {
    const { parent } = part;
    if (typeof value === "object") substitutions.push({ name: "", from: digestOf(part.value), to: digestOf(value) });
    const { index } = part;
    const replacement = value;
    const fits = levels > 0;
    levels--;
    const changed = mapChildren(parent, (child) => {
      if (child.index === index) return replacement;
      return fits ? substitute(child, substitutions, fallbackElsewhere, means) : child.value;
    });
    value = sealed(parent.value, changed, fallback, means);
    part = parent;
  }
  return { body: value, substitutions };
};

const forgeOnce = (message: unknown, means: Means): Forgery => {
  const part = drawPart(message, means);
  const value = mutated(part, means);
  return equal(value, part.value) ? { body: message, substitutions: [] } : forgeAt(part, value, means);
};

const attemptsMax = 6;

/**
 * A lie that differs from `message` in one part, or sometimes in several. If every attempt fails, returns `message`.
 */
export const forge = (message: unknown, means: Means): Forgery => {
  let lie: Forgery = { body: message, substitutions: [] };
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const { body, substitutions } = forgeOnce(lie.body, means);
    if (equal(body, lie.body)) continue;
    lie = { body, substitutions: [...lie.substitutions, ...substitutions] };
    if (means.dice.chance(0.7)) break;
  }
  return lie;
};
