/*
 * Exact arithmetic on recorded numbers. Floating point would round 64-bit integers, and miss that 0.1 + 0.2 is 0.3.
 */

/**
 * A number as it was written: a `number` if that prints as the same decimal, and otherwise its digits as text. Each
 * value has only one form, so `===` compares two of them.
 */
export type Decimal = number | string;

/** The value `units` × 10^-`places`. */
interface Scaled {
  readonly units: bigint;
  readonly places: number;
}

/** The exponent is limited, so that a short text cannot stand for a huge integer. */
const notation = /^([+-]?\d+)(?:\.(\d*))?(?:[eE]([+-]?\d{1,3}))?$/;

/** A double preserves every decimal with at most this many digits. */
const digitsExact = 15;

/** JavaScript prints integers of this size or more in exponent notation. */
const exponentialMin = 1e21;

const powerOfTen = (exponent: number): bigint => BigInt(`1${"0".repeat(exponent)}`);

const scaledOf = (value: Decimal): Scaled => {
  const [, whole = "0", fraction = "", exponent = "0"] = notation.exec(`${value}`) ?? [];
  const places = fraction.length - Number(exponent);
  const units = BigInt(whole + fraction);
  return places < 0 ? { units: units * powerOfTen(-places), places: 0 } : { units, places };
};

const textOf = ({ units, places }: Scaled): string => {
  const digits = `${units < 0n ? -units : units}`.padStart(places + 1, "0");
  const fraction = digits.slice(digits.length - places).replace(/0+$/, "");
  return `${units < 0n ? "-" : ""}${digits.slice(0, digits.length - places)}${fraction === "" ? "" : `.${fraction}`}`;
};

/** The decimal `units` × 10^-`places`. */
export const fromUnits = (units: bigint, places: number): Decimal => {
  const text = textOf({ units, places });
  const number = Number(text);
  if (text.length <= digitsExact) return number;
  const isRounded = Math.abs(number) > Number.MAX_SAFE_INTEGER && Math.abs(number) < exponentialMin;
  return !isRounded && Number.isFinite(number) && textOf(scaledOf(number)) === text ? number : text;
};

/** A number, or a text in decimal notation, as a `Decimal`. Returns `undefined` for anything else. */
export const decimalOf = (value: unknown): Decimal | undefined => {
  if (typeof value === "number") return Number.isFinite(value) ? value + 0 : undefined;
  if (typeof value !== "string" || !notation.test(value)) return undefined;
  if (value.length <= digitsExact && !/[eE]/.test(value)) return Number(value) + 0;
  const { units, places } = scaledOf(value);
  return fromUnits(units, places);
};

/** The number of digits after the decimal point. */
const placesOf = (value: Decimal): number => (Number.isInteger(value) ? 0 : scaledOf(value).places);

/** The value as a multiple of 10^-`places`. It must not have more places than that. */
export const unitsOf = (value: Decimal, places: number): bigint => {
  if (places === 0 && Number.isSafeInteger(value)) return BigInt(value);
  const scaled = scaledOf(value);
  return scaled.units * powerOfTen(places - scaled.places);
};

export const plus = (a: Decimal, b: Decimal): Decimal => {
  if (Number.isSafeInteger(a) && Number.isSafeInteger(b)) {
    const sum = (a as number) + (b as number);
    if (Number.isSafeInteger(sum)) return sum;
  }
  const places = Math.max(placesOf(a), placesOf(b));
  return fromUnits(unitsOf(a, places) + unitsOf(b, places), places);
};

export const negated = (value: Decimal): Decimal => {
  if (typeof value === "number") return 0 - value;
  return value.startsWith("-") ? value.slice(1) : `-${value}`;
};

export const minus = (a: Decimal, b: Decimal): Decimal => plus(a, negated(b));

export const isNegative = (value: Decimal): boolean => (typeof value === "number" ? value < 0 : value.startsWith("-"));

/** The largest number of decimal places among the values. */
export const placesMaxOf = (values: Iterable<Decimal>): number => {
  let places = 0;
  for (const value of values) places = Math.max(places, placesOf(value));
  return places;
};

/** `unitsOf` as a `number`, for fast searches. The result is exact if it is a safe integer. */
export const numberOfUnits = (value: Decimal, places: number): number =>
  places === 0 && typeof value === "number" ? value : Number(unitsOf(value, places));
