/** Cities with data centres. */
export const regions: readonly string[] = ["Frankfurt", "Dublin", "Virginia", "Tokyo", "Sydney"];

/** Great-circle distances to the nearest 100 km, in the order of `regions`. */
const distancesKm: readonly (readonly number[])[] = [
  [0, 1_100, 6_500, 9_300, 16_500],
  [1_100, 0, 5_500, 9_600, 17_200],
  [6_500, 5_500, 0, 10_900, 15_700],
  [9_300, 9_600, 10_900, 0, 7_800],
  [16_500, 17_200, 15_700, 7_800, 0],
];

/** Two thirds of the speed of light in a vacuum. */
const fibreKmPerMs = 200;

/** The time that light needs through a straight fibre between two regions. Real routes are longer. */
export const propagationMs = (from: string, to: string): number =>
  distancesKm[regions.indexOf(from)]![regions.indexOf(to)]! / fibreKmPerMs;

/** The `distancesMs` of a scenario, given the region of each process. */
export const delayMatrix = (places: readonly string[]): readonly (readonly number[])[] =>
  places.map((from) => places.map((to) => propagationMs(from, to)));
