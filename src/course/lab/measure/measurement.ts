import type { ParameterDefinitions, ParameterValues } from "../../../tools/simulator/index.ts";

/** A column of a measured table. */
export interface Column {
  readonly name: string;
  /** `share` prints a number from 0 to 1 as a percentage. */
  readonly format?: "share" | "probability";
  /** The character that plots this column against the first one. Later columns cover earlier ones. */
  readonly mark?: string;
  /** Draws a bar for each number of this column, to the right of the table's last column. */
  readonly hasBars?: boolean;
}

/** The result of a measurement: a table of numbers, and a note on how they were obtained. */
export interface MeasuredTable {
  readonly title: string;
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly (number | string)[])[];
  /** The vertical axis of the plot; linear when absent. */
  readonly scale?: "logarithmic";
  /** How the numbers were obtained, and what they show. */
  readonly note: string;
}

/** An experiment whose result is numbers instead of a verdict. The same parameters give the same numbers. */
export interface Measurement<D extends ParameterDefinitions = ParameterDefinitions> {
  readonly name: string;
  readonly title: string;
  readonly parameters: D;
  /** A measurement that can take long calls `afterRun` after each of its runs. */
  measure(parameters: ParameterValues<D>, afterRun?: () => void): readonly MeasuredTable[];
}

/** Defines a measurement, and infers the types of its parameters. */
export const measurement = <const D extends ParameterDefinitions>(definition: Measurement<D>): Measurement =>
  definition as unknown as Measurement;
