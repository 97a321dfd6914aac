/** A row of docs/reference/performance.md. Each bench lists its own under `measurements` in its JSON. */
export interface Measurement {
  readonly what: string;
  /** Null if the peer is not on this machine. */
  readonly measured: number | null;
  /** `ms`, or `×` for a ratio. */
  readonly unit: string;
  /** The figures of a ratio, with the peer's name and version; or how to get a missing peer. */
  readonly beside?: string;
}

/** A figure with three significant digits. */
export const figure = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 3 });

const cellsOf = ({ what, measured, unit, beside = "" }: Measurement): readonly [string, string, string] => [
  what,
  measured === null ? "not measured" : `${figure(measured)} ${unit}`.trim(),
  beside,
];

/** Measurements for a terminal. */
export const measurementsText = (measurements: readonly Measurement[]): string =>
  measurements
    .map(cellsOf)
    .map(([what, measured, beside]) => `${what}: ${measured}${beside && `\n    ${beside}`}`)
    .join("\n");

/** A table in Markdown. */
export const markdownTable = (rows: readonly (readonly string[])[]): string =>
  rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");

/** Measurements as a table of docs/reference/performance.md. */
export const measurementsMarkdown = (measurements: readonly Measurement[]): string =>
  markdownTable([["what", "measured", "figures"], ["---", "---:", "---"], ...measurements.map(cellsOf)]);
