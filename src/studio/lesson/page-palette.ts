import type { Palette } from "../../tools/lesson-engine/draw/palette.ts";

/** The colours of the page's theme. */
export const pagePalette: Palette = {
  blue: "var(--term-1)",
  purple: "var(--term-2)",
  teal: "var(--term-3)",
  amber: "var(--term-4)",
  pink: "var(--term-5)",
  olive: "var(--term-6)",
  plain: "var(--faint)",
  good: "var(--good)",
  bad: "var(--violation)",
  text: "var(--text)",
  lane: "var(--lane)",
  shade: "var(--shade)",
  surface: "var(--surface)",
};
