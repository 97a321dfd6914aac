import type { NodeId } from "../../../model/index.ts";
import type { Scene } from "../scene/scene.ts";

/** In pixels: the average width of a character of a name, and the padding around the names. */
const characterWidth = 7.6;
const padding = 20;
const namesWidthMin = 48;
const namesWidthMax = 180;
/** The share of a narrow diagram that names may take. */
const shareMax = 0.27;

/** The room that the names of the processes need, in a diagram of a width. */
export const namesWidthOf = (names: readonly string[], width: number): number => {
  const wanted = Math.max(0, ...names.map(({ length }) => length)) * characterWidth + padding;
  return Math.round(Math.max(namesWidthMin, Math.min(wanted, namesWidthMax, width * shareMax)));
};

/** The name of a process's row in the history. */
export const clientName = ({ processes }: Scene, node: NodeId): string => `at ${processes[node]}`;

/** The room that the names of a scene's processes and clients need. */
export const namesWidthIn = (scene: Scene, width: number): number => {
  const clients = [...new Set(scene.operations.map(({ node }) => node))].map((node) => clientName(scene, node));
  return namesWidthOf([...scene.processes, ...clients], width);
};

/** A name on one line, or on two if it is too long. Names differ at their ends, so only the middle is ever left out. */
export const linesOfName = (name: string, namesWidth: number): readonly string[] => {
  // The canvas condenses a line that is a little too long.
  const lengthMax = Math.floor((1.15 * (namesWidth - padding)) / characterWidth);
  if (name.length <= lengthMax) return [name];
  const afterWord = name.slice(0, lengthMax + 1).search(/[ /-][^ /-]*$/) + 1;
  if (afterWord > 0 && name.length - afterWord <= lengthMax + 2)
    return [name.slice(0, afterWord).trimEnd(), name.slice(afterWord)];
  const rest = name.slice(lengthMax);
  return [name.slice(0, lengthMax), rest.length <= lengthMax ? rest : `…${rest.slice(1 - lengthMax)}`];
};
