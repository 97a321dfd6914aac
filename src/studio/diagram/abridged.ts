import { shorterLabels } from "../../trace/view/shorter-labels.ts";

/** The longest form of a label with at most `lengthMax` characters. It is cut only if not even its name fits. */
export const abridged = (text: string, lengthMax: number): string =>
  shorterLabels(text).find(({ length }) => length <= lengthMax) ?? `${text.slice(0, Math.max(0, lengthMax - 1))}…`;
