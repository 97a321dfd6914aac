import { wrap } from "../../tools/trace/text/text-line.ts";
import { paletteOf } from "../diagram/canvas-pen.ts";
import { save } from "./save-file.ts";
import type { View } from "./view.ts";

const margin = 12;
const lineHeight = 20;
const characterWidth = 7.5;
const linesMax = 12;

/** The captions to save: only the present one while the user steps through an example, and otherwise all. */
const captionsOf = ({ scene, part }: View): readonly string[] => {
  const { captions, omitted, layout } = scene.value!;
  const numbered = captions.map(({ text }, at) => `${at + 1}. ${text}`);
  return [
    ...numbered.filter((_, at) => part.value < 0 || at === part.value),
    ...(layout.isFolded && omitted !== "" ? [`Not drawn: ${omitted}.`] : []),
  ];
};

/** Saves the diagram as it is on the screen, above the captions of an example. */
export const savePicture = (view: View): void => {
  const diagram = document.querySelector("canvas");
  if (diagram === null) return;
  const columns = Math.floor((diagram.clientWidth - 2 * margin) / characterWidth);
  const lines = captionsOf(view).flatMap((text) => wrap(text, columns, linesMax));
  const ratio = diagram.width / diagram.clientWidth;
  const height = diagram.height + Math.ceil(ratio * (lines.length === 0 ? 0 : lines.length * lineHeight + margin));
  const picture = Object.assign(document.createElement("canvas"), { width: diagram.width, height });
  const context = picture.getContext("2d")!;
  const { background, text, font } = paletteOf(diagram);
  context.fillStyle = background;
  context.fillRect(0, 0, picture.width, height);
  context.drawImage(diagram, 0, 0);
  context.setTransform(ratio, 0, 0, ratio, 0, diagram.height);
  Object.assign(context, { fillStyle: text, font: `14px ${font}`, textBaseline: "top" });
  for (const [row, line] of lines.entries()) context.fillText(line, margin, row * lineHeight);
  picture.toBlob((blob) => blob !== null && save(blob, "run.png"));
};
