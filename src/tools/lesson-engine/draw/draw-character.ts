/* The characters that stand for processes. They are drawn around the origin, and reach 24 units to each side. */
import { type Shape, shape } from "../../trace/svg/markup.ts";
import type { Character, Mood } from "../picture.ts";
import type { Palette } from "./palette.ts";
import { sizeToFit, text } from "./shapes.ts";

export const faces: { readonly [Name in Mood]: string } = {
  glad: "M-8-7v3M8-7v3M-5 2q5 5 10 0",
  puzzled: "M-8-7v3M8-7v3M-5 4l10-2",
  crashed: "M-11-9l6 6m0-6-6 6M5-9l6 6m0-6-6 6M-4 4h8",
};

export interface Look {
  readonly as: Character;
  readonly mood: Mood;
  readonly colour: string;
  /** Whether the panel below its face has the full colour, as for a role. */
  readonly isSolid: boolean;
  /** At most two lines for the panel. */
  readonly lines: readonly string[];
}

interface Body {
  readonly half: number;
  readonly outline: string;
  /** From the left end of the panel's top edge, around its bottom, to the height of that edge. */
  bottom(top: number): string;
  readonly trim: string;
}

const bodies: { readonly [Name in Character]: Body } = {
  server: {
    half: 24,
    outline: "M-24-13q0-10 10-10h28q10 0 10 10v26q0 10-10 10h-28q-10 0-10-10Z",
    bottom: (top) => `V13q0 10 10 10h28q10 0 10-10V${top}`,
    trim: "",
  },
  phone: {
    half: 17,
    outline: "M-17-20q0-6 6-6h22q6 0 6 6v40q0 6-6 6h-22q-6 0-6-6Z",
    bottom: (top) => `V20q0 6 6 6h22q6 0 6-6V${top}`,
    trim: "M-4-22.5h8",
  },
  disk: {
    half: 22,
    outline: "M-22-22a22 5 0 0 1 44 0v41a22 6 0 0 1-44 0Z",
    bottom: (top) => `V19a22 6 0 0 0 44 0V${top}`,
    trim: "M-22-22a22 4 0 0 0 44 0",
  },
  general: {
    half: 22,
    outline: "M-22-19h-5q10-1 15-6 12-9 24 0 5 5 15 6h-5v30q0 12-12 12h-20q-12 0-12-12Z",
    bottom: (top) => `V11q0 12 12 12h20q12 0 12-12V${top}`,
    trim: "M-22-19h44M-1-24.5a1 1 0 1 0 2 0 1 1 0 1 0-2 0",
  },
};

/** @param half Half of its width, in the units of the drawing. */
export const drawCharacter = (look: Look, x: number, y: number, half: number, palette: Palette): readonly Shape[] => {
  const { mood, colour, isSolid, lines } = look;
  const body = bodies[look.as];
  const scale = half / 24;
  const top = [11, 2, -2][lines.length]!;
  const isDown = mood === "crashed";
  const ink = {
    fill: "none",
    stroke: isDown ? palette.plain : palette.text,
    "stroke-width": Math.min(2.2, 2.6 * Math.sqrt(scale)) / scale,
    "stroke-linecap": "round",
    transform: `translate(${x} ${y}) scale(${scale})`,
  };
  const panel = { ...ink, d: `M${-body.half} ${top}${body.bottom(top)}Z`, stroke: "none", fill: colour };
  const faceAt = `translate(0 ${top / 2 - 9.5}) scale(${lines.length === 0 ? 1 : 0.75})`;
  const middle = y + (scale * (top + 23)) / 2;
  return [
    shape("path", { ...ink, d: body.outline, fill: palette.surface }),
    shape("path", { ...panel, "fill-opacity": isSolid ? 1 : 0.14 }),
    shape("path", { ...ink, d: body.outline + body.trim }),
    shape("path", { ...ink, d: faces[mood], transform: `${ink.transform} ${faceAt}` }),
    ...lines.map((line, at) =>
      text(line, x, middle + (at - (lines.length - 1) / 2) * 11 * scale, {
        size: sizeToFit(line, (at === 0 ? 10.5 : 8.5) * scale, (2 * body.half - 5) * scale),
        fill: isSolid ? palette.surface : colour,
        isBold: true,
      }),
    ),
  ];
};
