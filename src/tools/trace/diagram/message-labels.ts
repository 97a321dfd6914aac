// Helps the reader to match a label to its arrow.

import type { Scene } from "../scene/scene.ts";
import type { Palette } from "./palette.ts";
import { arrowOf, type Picture, type Segment } from "./picture.ts";

type Place = readonly [x: number, y: number];

/** Only scenes with at most this many messages get these aids, which compare every message with every other. */
const messagesMax = 40;
const halfCharacterWidth = 3;
const halfLabelHeight = 7;

const isShortExample = ({ captions, messages }: Scene): boolean => captions.length > 0 && messages.count <= messagesMax;

const rowsOf = ({ messages }: Scene): readonly number[] => [...messages.label.keys()];

const kindOf = ({ labels, messages }: Scene, row: number): string =>
  /^"?[\w-]*/.exec(labels[messages.label[row]!]!)![0];

/** In an example with several kinds of message, the colour that an arrow shares with its label. */
export const colourOfKind = (scene: Scene, { terms }: Palette, row: number): string | undefined => {
  // Use no colours if the lanes are coloured by term, because a coloured arrow would seem to belong to a term.
  if (!isShortExample(scene) || scene.terms.length > 0) return undefined;
  const kinds = [...new Set(rowsOf(scene).map((other) => kindOf(scene, other)))];
  // The fifth colour is close to that of a violation, so it comes last.
  const colours = [0, 3, 2, 1, 5, 4].map((at) => terms[at]);
  return kinds.length < 2 ? undefined : colours[kinds.indexOf(kindOf(scene, row)) % colours.length];
};

/**
 * Whether a message's label can be omitted. All copies of a broadcast share one label. In a short example, so do all
 * equal replies of one round.
 */
export const repeatsLabel = (scene: Scene, row: number): boolean => {
  const { label, from, to, sentAt, outcome, traits } = scene.messages;
  if ([label, from, sentAt, outcome, traits].every((column) => column[row] === column[row - 1])) return true;
  if (!isShortExample(scene)) return false;
  const round = rowsOf(scene).filter(
    (other) => to[other] === to[row] && sentAt[other] === sentAt[row] && kindOf(scene, other) === kindOf(scene, row),
  );
  const isEqual = (other: number): boolean => [label, outcome, traits].every((column) => column[other] === column[row]);
  // Rely on the label of the first reply only if it is drawn, and not omitted as a copy of a broadcast.
  const isAlone = (other: number): boolean => from[other] !== from[other - 1] || label[other] !== label[other - 1];
  return round[0] !== row && isAlone(round[0]!) && round.every(isEqual);
};

const crosses = ([fromX, fromY, toX, toY]: Segment, [x, y]: Place, halfWidth: number): boolean => {
  if (y + halfLabelHeight < Math.min(fromY, toY) || y - halfLabelHeight > Math.max(fromY, toY)) return false;
  const slope = (toX - fromX) / (toY - fromY || 1);
  return Math.abs(fromX + (y - fromY) * slope - x) < halfWidth + Math.abs(slope) * halfLabelHeight;
};

/** Sorts the possible places of a label by how many arrows with a different label it would cover there. */
export const clearestFirst = (
  picture: Picture,
  row: number,
  text: string,
  places: readonly Place[],
): readonly Place[] => {
  const { scene } = picture;
  const isWorthIt = picture.isPrinted ? scene.messages.count <= messagesMax : isShortExample(scene);
  if (!isWorthIt) return places;
  const { label } = scene.messages;
  const others = rowsOf(scene)
    .filter((other) => label[other] !== label[row])
    .map((other) => arrowOf(picture, other));
  const covered = (place: Place): number =>
    others.filter((arrow) => arrow !== null && crosses(arrow, place, text.length * halfCharacterWidth)).length;
  return places.toSorted((a, b) => covered(a) - covered(b));
};
