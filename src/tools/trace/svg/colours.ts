// The studio's colours, for files that are viewed without its style sheet.
import type { Palette } from "../diagram/palette.ts";
import { type Shape, shape } from "./markup.ts";
import { fontFamily } from "./text-width.ts";

const terms = ["term-1", "term-2", "term-3", "term-4", "term-5", "term-6"] as const;
type Role = "surface" | "text" | "faint" | "lane" | "shade" | "message" | "past" | "future" | "violation" | "good";

/** Colours by the names of their properties in src/studio/theme.css. */
export type Theme = { readonly [Name in Role | (typeof terms)[number]]: string };

export const light: Theme = {
  surface: "#ffffff",
  text: "#171c24",
  faint: "#556070",
  lane: "#b4bcc8",
  shade: "#e2e6ec",
  message: "#667284",
  past: "#1f57c8",
  future: "#a34c00",
  violation: "#bd1630",
  good: "#136c3a",
  "term-1": "#2b66c4",
  "term-2": "#8342bd",
  "term-3": "#0d7568",
  "term-4": "#a05400",
  "term-5": "#ad326f",
  "term-6": "#5c6a14",
};

export const dark: Theme = {
  surface: "#161b23",
  text: "#e8ecf2",
  faint: "#a0abba",
  lane: "#4a5565",
  shade: "#29313d",
  message: "#8f9cae",
  past: "#7fb0ff",
  future: "#ffad61",
  violation: "#ff7d8b",
  good: "#5fd08a",
  "term-1": "#6fa8f5",
  "term-2": "#c49af7",
  "term-3": "#4fc9b8",
  "term-4": "#eea04a",
  "term-5": "#ee86b6",
  "term-6": "#b5c257",
};

/** The colours of an exported diagram. Its lanes are stronger than on the page, since a projector washes them out. */
export const exportThemes: { readonly light: Theme; readonly dark: Theme } = {
  light: { ...light, lane: "#8c95a3" },
  dark: { ...dark, lane: "#687486" },
};

/** Each colour is the name of two classes in `styleSheet`: `f-NAME` fills, and `s-NAME` strokes. */
export const classPalette: Palette = {
  background: "surface",
  font: fontFamily,
  text: "text",
  faint: "faint",
  lane: "lane",
  message: "message",
  past: "past",
  future: "future",
  violation: "violation",
  good: "good",
  shade: "shade",
  terms,
};

/** The rules apply only inside the class `quorate`, so they don't affect a page that embeds the diagram. */
const rulesOf = (theme: Theme): string =>
  Object.entries(theme)
    .map(([name, colour]) => `.quorate .f-${name}{fill:${colour}}.quorate .s-${name}{stroke:${colour}}`)
    .join("");

export const styleSheet = (): Shape =>
  shape("style", {}, `${rulesOf(exportThemes.light)}@media (prefers-color-scheme:dark){${rulesOf(exportThemes.dark)}}`);
