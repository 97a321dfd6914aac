/** The studio brings Inter, so the width of a text can be estimated without a browser. The others are no wider. */
export const fontFamily = 'Inter, -apple-system, "Segoe UI", Roboto, "Noto Sans", Arial, sans-serif';

/** The widths of bold characters, as shares of the font's size, rounded up. */
const widths: readonly (readonly [RegExp, number])[] = [
  [/[ ijlI.,:;'’|!]/, 0.3],
  [/[frt()[\]{}/-]/, 0.43],
  [/[mwMW%@]/, 0.95],
  [/[A-Z&#=+<>]/, 0.72],
  [/[!-~“”–×À-ÿ]/, 0.63],
];

const knownWidths = new Map<string, number>();

const shareOf = (character: string): number =>
  knownWidths.getOrInsertComputed(character, () => widths.find(([kind]) => kind.test(character))?.[1] ?? 0.95);

export const widthOf = (text: string, size: number): number =>
  size * [...text].reduce((sum, character) => sum + shareOf(character), 0);
