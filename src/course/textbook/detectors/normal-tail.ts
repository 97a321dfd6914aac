// This file uses only + − × ÷. The results of Math.exp and Math.log may differ between JavaScript engines, and a seed
// must give the same run on all of them.

const terms = 50;
/** ln √(2π). */
const lnNormalization = 0.918_938_533_204_672_8;

/** For 0 ≤ x ≤ 6. */
const exp = (x: number): number => {
  let sum = 1;
  for (let k = terms; k > 0; k--) sum = 1 + (sum * x) / k;
  return sum;
};

/** For a finite x ≥ 1. */
const ln = (x: number): number => {
  if (x >= 2) return Math.LN2 + ln(x / 2);
  const y = (x - 1) / (x + 1);
  let sum = 0;
  for (let k = 31; k > 0; k -= 2) sum = 1 / k + y * y * sum;
  return 2 * y * sum;
};

/** −log₁₀ of the probability that a standard normal variable exceeds `z`. Below z = −3, where it is under 0.001, it is 0. */
export const phiOfDeviations = (z: number): number => {
  if (z < -3) return 0;
  const minusLnDensity = (z * z) / 2 + lnNormalization;
  if (z < 3) {
    let series = 1;
    for (let k = terms; k > 0; k--) series = 1 + (series * z * z) / (2 * k + 1);
    return ln(1 / (0.5 - (z * series) / exp(minusLnDensity))) / Math.LN10;
  }
  // Laplace's continued fraction, in logarithms: the probability itself soon underflows.
  let fraction = z;
  for (let k = terms; k > 0; k--) fraction = z + k / fraction;
  return (minusLnDensity + ln(fraction)) / Math.LN10;
};
