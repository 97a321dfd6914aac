/* Highlights in a picture what the present sentence names. */
import type { Drawing } from "../../tools/lesson-engine/draw/shapes.ts";
import { laneId } from "../../tools/lesson-engine/frame.ts";
import { type Shape, shape } from "../../tools/trace/svg/markup.ts";
import type { StepPlayer } from "./step-player.ts";

const wordsOf = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim()} `;

/** The ids of the events and lanes that are named. A lane of one letter could be any word. */
export const namedBy = ({ frame, cues, at, hasPlayed, task, isStill, pointedAt }: StepPlayer): readonly string[] => {
  if (pointedAt.value !== undefined) return pointedAt.value;
  if (isStill || task.value !== undefined || frame.play !== undefined) return [];
  const { told, afterword } = cues[at.value]!;
  const words = wordsOf(told.map(({ text }) => text).join(""));
  const lanes = frame.figure.lanes.flatMap((name, lane) =>
    name.length > 1 && words.includes(wordsOf(name)) ? laneId(lane) : [],
  );
  return [...lanes, ...[...told, ...(hasPlayed.value ? afterword : [])].flatMap(({ marks = [] }) => marks)];
};

const outlineOf = (node: Shape | string | undefined): Shape | undefined =>
  typeof node !== "object" ? undefined : node.tag === "g" ? outlineOf(node.children[0]) : node;

const lit = (node: Shape | string, ids: ReadonlySet<unknown>): readonly (Shape | string)[] => {
  if (typeof node === "string" || node.children.length === 0) return [node];
  const { "data-id": id, opacity = 1 } = node.attributes;
  const outline = ids.has(id) ? outlineOf(node) : undefined;
  if (outline === undefined) return [{ ...node, children: node.children.flatMap((child) => lit(child, ids)) }];
  return [shape(outline.tag, { ...outline.attributes, class: "halo", "data-id": `halo of ${id}`, opacity }), node];
};

/** Puts a halo behind the first shape of each mark with one of these ids, and behind its label. */
export const lightUp = (drawing: Drawing, marks: readonly string[]): Drawing => {
  const ids = new Set(marks.flatMap((id) => [id, `label of ${id}`]));
  return ids.size === 0 ? drawing : { ...drawing, shapes: drawing.shapes.flatMap((one) => lit(one, ids) as Shape[]) };
};
