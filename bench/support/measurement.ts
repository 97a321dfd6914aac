/** A row of docs/reference/performance.md. Each benchmark lists its rows under `measurements` in its JSON output. */
export interface Measurement {
  readonly what: string;
  /** Null if the system to compare with isn't installed. */
  readonly measured: number | null;
  /** `ms`, or `×` for a ratio. */
  readonly unit: string;
  /** Details: the two figures of a ratio with the other system's version, or how to install that system. */
  readonly beside?: string;
}

/** Formats a number with three significant digits. */
export const figure = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 3 });

const cellsOf = ({ what, measured, unit, beside = "" }: Measurement): readonly [string, string, string] => [
  what,
  measured === null ? "not measured" : `${figure(measured)} ${unit}`.trim(),
  beside,
];

export const measurementsText = (measurements: readonly Measurement[]): string =>
  measurements
    .map(cellsOf)
    .map(([what, measured, beside]) => `${what}: ${measured}${beside && `\n    ${beside}`}`)
    .join("\n");

export const markdownTable = (rows: readonly (readonly string[])[]): string =>
  rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");

export const measurementsMarkdown = (measurements: readonly Measurement[]): string =>
  markdownTable([["what", "measured", "figures"], ["---", "---:", "---"], ...measurements.map(cellsOf)]);
