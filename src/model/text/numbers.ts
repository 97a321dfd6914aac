/** A count with thousands separators: 12,345. */
export const grouped = (count: number): string => `${Math.round(count)}`.replace(/\B(?=(\d{3})+$)/g, ",");

/** A count and its noun: `1 run`, `2 runs`. */
export const counted = (count: number, noun: string): string => `${grouped(count)} ${noun}${count === 1 ? "" : "s"}`;

const sizeUnits = ["bytes", "KiB", "MiB", "GiB", "TiB"] as const;

/** A size for people: `512 bytes`, `1.5 MiB`, `300 GiB`. */
export const byteSize = (bytes: number): string => {
  let value = bytes;
  let unit = 0;
  for (; value >= 1_024 && unit < sizeUnits.length - 1; unit++) value /= 1_024;
  return `${unit > 0 && value < 10 ? value.toFixed(1) : grouped(value)} ${sizeUnits[unit]}`;
};
