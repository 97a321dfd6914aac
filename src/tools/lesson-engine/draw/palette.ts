import type { Tone } from "../../simulator/index.ts";

export type Palette = { readonly [Name in Tone | "text" | "lane" | "shade" | "surface"]: string };

/** Fixed colours for exported files, because their viewers may not support CSS variables. */
export const printPalette: Palette = {
  blue: "#2b66c4",
  purple: "#8342bd",
  teal: "#0d7568",
  amber: "#a05400",
  pink: "#ad326f",
  olive: "#5c6a14",
  plain: "#556070",
  good: "#136c3a",
  bad: "#bd1630",
  text: "#171c24",
  lane: "#b4bcc8",
  shade: "#e2e6ec",
  surface: "#ffffff",
};
