import type { Tone } from "../../simulator/index.ts";
import { light } from "../../trace/svg/colours.ts";

export type Palette = { readonly [Name in Tone | "text" | "lane" | "shade" | "surface"]: string };

/** Fixed colours for exported files, because their viewers may not support CSS variables. */
export const printPalette: Palette = {
  blue: light["term-1"],
  purple: light["term-2"],
  teal: light["term-3"],
  amber: light["term-4"],
  pink: light["term-5"],
  olive: light["term-6"],
  plain: light.faint,
  good: light.good,
  bad: light.violation,
  text: light.text,
  lane: light.lane,
  shade: light.shade,
  surface: light.surface,
};
