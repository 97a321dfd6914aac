import type { Cell } from "../simulator/index.ts";
import type { Playground, PlaygroundRun } from "./playground/playground.ts";

/** How the steps of a run show the processes in a ring. The fields mean what they mean in a playground. */
export interface StepRing extends Pick<PlaygroundRun, "face" | "strip" | "clients">, Pick<Playground, "view"> {
  /** The timer that drains around each process, named as in `fires`. */
  readonly timer?: string;
}

/** The ring from a row of the figure on. Roles, partitions and messages are in the figure. */
export interface RingAt {
  readonly row: number;
  readonly atUs: number;
  readonly lanes: readonly {
    readonly face?: Cell | null | undefined;
    readonly strip?: readonly (Cell & { readonly isFilled?: boolean })[] | undefined;
    readonly timer?: { readonly setUs: number; readonly dueUs: number } | undefined;
  }[];
}

/** The ring of one step, as plain data. */
export interface ShownRing extends Required<Pick<StepRing, "view" | "clients">> {
  readonly legend: string;
  /** The longest timeout so far. A full arc stands for it, so that the arcs of all processes can be compared. */
  readonly timerUsMax: number;
  readonly motion: readonly RingAt[];
}

/** How many boxes of a strip are shown. */
const stripMax = 5;

/** The last boxes of a strip. The first of them says how many are left out. */
export const shortStrip = (cells: RingAt["lanes"][number]["strip"]): RingAt["lanes"][number]["strip"] =>
  cells === undefined || cells.length <= stripMax
    ? cells
    : [{ text: `+${cells.length - stripMax + 1}` }, ...cells.slice(1 - stripMax)];
