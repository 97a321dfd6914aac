import { shorterLabels } from "../view/shorter-labels.ts";

/**
 * The longest form of a label that has at most `lengthMax` characters. The text is cut off with `…` only if even the
 * shortest form, the bare name, is too long.
 */
export const abridged = (text: string, lengthMax: number): string =>
  shorterLabels(text).find(({ length }) => length <= lengthMax) ?? `${text.slice(0, Math.max(0, lengthMax - 1))}…`;
