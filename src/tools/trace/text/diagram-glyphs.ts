import type { TraceKind } from "../../../model/index.ts";
import type { ArrowRow } from "../view/diagram-rows.ts";

/** The characters with which a text diagram is drawn. */
export interface Glyphs {
  readonly lane: string;
  readonly crashed: string;
  readonly paused: string;
  readonly here: string;
  readonly right: string;
  readonly left: string;
  readonly tails: { readonly right: string; readonly left: string; readonly both: string };
  readonly lines: { readonly [Line in ArrowRow["line"]]: string };
  readonly crossings: { readonly [Line in ArrowRow["line"]]: string };
  readonly lost: string;
  readonly marks: { readonly [Kind in TraceKind]?: string };
  readonly mark: string;
  readonly band: readonly [string, string];
  readonly ellipsis: string;
  /** Converts text from the trace to this character set. */
  readonly transliterate: (text: string) => string;
}

/** Unicode box-drawing characters and arrows. */
export const unicodeGlyphs: Glyphs = {
  lane: "│",
  crashed: "╳",
  paused: "┊",
  here: "●",
  right: "▸",
  left: "◂",
  tails: { right: "├", left: "┤", both: "┼" },
  lines: { direct: "─", late: "┄", again: "═", unsent: "┄" },
  crossings: { direct: "┼", late: "┼", again: "╪", unsent: "┼" },
  lost: "✕",
  marks: { call: "»", answer: "«", timer: "◇", crash: "✕", recover: "▲", pause: "‖", fault: "◆", note: "·" },
  mark: "○",
  band: ["═", "╪"],
  ellipsis: "…",
  transliterate: (text) => text,
};

/** For terminals and logs that support only ASCII. */
export const asciiGlyphs: Glyphs = {
  lane: "|",
  crashed: "#",
  paused: ":",
  here: "o",
  right: ">",
  left: "<",
  tails: { right: "+", left: "+", both: "+" },
  lines: { direct: "-", late: ".", again: "=", unsent: "." },
  crossings: { direct: "|", late: "|", again: "|", unsent: "|" },
  lost: "x",
  marks: { call: "C", answer: "A", timer: "T", crash: "X", recover: "R", pause: "P", fault: "F", note: "*" },
  mark: "*",
  band: ["=", "|"],
  ellipsis: "...",
  transliterate: (text) =>
    text
      .replaceAll("…", "...")
      .replaceAll("×", "x")
      .replaceAll("→", "->")
      .replaceAll("↳", "=>")
      .replaceAll("–", "-")
      .replaceAll("★", "*")
      .replaceAll("✔", "+")
      .replace(/[^ -~]/gu, (found) => `\\u{${found.codePointAt(0)?.toString(16)}}`),
};
