import { overlapOf } from "../../../../tools/lesson-engine/draw/place-labels.ts";
import { sizeToFit } from "../../../../tools/lesson-engine/draw/shapes.ts";
import { type LessonView, type Mark, sketchWidth } from "../../../../tools/lesson-engine/sketch.ts";
import { widthOf } from "../../../../tools/trace/svg/text-width.ts";

const sizeMin = 9;

const textsOf = (mark: Mark) => {
  if (mark.kind === "line" || mark.kind === "character" || !mark.text) return [];
  const size =
    mark.kind === "text" ? (mark.size ?? 12) : Math.min(mark.height - 3, sizeToFit(mark.text, 12, mark.width - 4));
  // The estimate is that of bold characters, rounded up.
  const width = 0.92 * widthOf(mark.text, size);
  const share = mark.kind === "text" && mark.anchor !== undefined ? Number(mark.anchor === "end") : 0.5;
  return { text: mark.text, x: mark.x - share * width, y: mark.y - size / 2, width, height: size };
};

/** What is wrong with the texts of a view, if it is a sketch. */
export const sketchFaultsIn = (view: LessonView): readonly string[] =>
  view.kind !== "sketch"
    ? []
    : view.marks.flatMap(textsOf).flatMap((one, at, all) => {
        const isInside = one.x >= -1 && one.x + one.width <= sketchWidth + 1 && one.y >= 0;
        return [
          ...(one.height < sizeMin ? ["is too small"] : []),
          ...(isInside && one.y + one.height <= view.height ? [] : ["is outside"]),
          ...all.slice(at + 1).flatMap((other) => (overlapOf(one, other) > 4 ? `hides "${other.text}"` : [])),
        ].map((fault) => `${view.title}: "${one.text}" ${fault}`);
      });
