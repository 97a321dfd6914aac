import { UsageError } from "../simulate/index.ts";
import type { Arrow, Figure, Phrase, Point } from "./frame.ts";

type Mark = Arrow | Point;

const prefixes = { delivered: "", lost: "lost ", "in transit": "delayed " } as const;

/** The marks that a name means: those of this step, or else the earlier ones. A prefix asks for a message's fate. */
const marksNamed = (name: string, { arrows, points }: Figure): readonly Mark[] => {
  const marks: readonly Mark[] = [...arrows, ...points];
  const named = marks.filter(
    (mark) => mark.text === name || ("fate" in mark && `${prefixes[mark.fate]}${mark.text}` === name),
  );
  if (named.length === 0) {
    const labels = [...new Set(marks.map(({ text }) => text))].join("; ");
    throw new UsageError(`the caption names [${name}], but the run has no such event. Its labels are: ${labels}`);
  }
  return named.some(({ isCurrent }) => isCurrent) ? named.filter(({ isCurrent }) => isCurrent) : named;
};

/**
 * Splits a caption at the events that it names, and brings these into view. Throws `UsageError` if the figure lacks one
 * of them.
 */
export const linkCaption = (
  text: string,
  figure: Figure,
): { readonly caption: readonly Phrase[]; readonly figure: Figure } => {
  const named = new Set<Mark>();
  const caption = text.split(/\[([^\]]+)\]/).map((part, at): Phrase => {
    if (at % 2 === 0) return { text: part };
    const marks = marksNamed(part, figure);
    for (const mark of marks) named.add(mark);
    return { text: part, tone: marks[0]!.tone };
  });
  const current = <One extends Mark>(mark: One): One => (named.has(mark) ? { ...mark, isCurrent: true } : mark);
  const firstRow = Math.min(figure.firstRow, ...[...named].map((mark) => ("row" in mark ? mark.row : mark.endRow)));
  return {
    caption,
    figure: { ...figure, firstRow, arrows: figure.arrows.map(current), points: figure.points.map(current) },
  };
};
