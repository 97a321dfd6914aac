const nanosecondsPerMs = 1e6;

/** An ISO 8601 date and time. */
const isoTime = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s?(?:Z|UTC|([+-])(\d\d):?(\d\d)?)?$/;

/** Days since 1970-01-01. The calculation starts each year in March, which puts the leap day last. */
const daysOf = (year: number, month: number, day: number): number => {
  const shifted = month > 2 ? year : year - 1;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  return (
    365 * shifted +
    Math.floor(shifted / 4) -
    Math.floor(shifted / 100) +
    Math.floor(shifted / 400) +
    dayOfYear -
    719_468
  );
};

/**
 * Converts timestamps to milliseconds. Nanoseconds since 1970 exceed the precision of a double, so such timestamps are
 * taken relative to the first one read. All files of a history must therefore share one instance.
 */
export class EventClock {
  #firstNs: bigint | undefined;
  #largestMs = 0;

  /**
   * Returns the largest timestamp read since the previous call of this method. The value is absolute, not relative to
   * the first timestamp.
   */
  takeLargestMs(): number {
    const largestMs = this.#largestMs;
    this.#largestMs = 0;
    return largestMs;
  }

  /** Parses nanoseconds, given as a number or a string, or an ISO 8601 time. Returns `undefined` for anything else. */
  fromNanoseconds(value: unknown): number | undefined {
    if (typeof value === "number") return Number.isFinite(value) ? this.#track(value / nanosecondsPerMs) : undefined;
    if (typeof value !== "string") return undefined;
    if (/^\d{1,15}(?:\.\d+)?$/.test(value)) return this.#track(Number(value) / nanosecondsPerMs);
    return /^\d{16,30}$/.test(value) ? this.#since(BigInt(value)) : this.#fromIso(value);
  }

  /** Parses milliseconds, given as a number or a string, or an ISO 8601 time. Returns `undefined` for anything else. */
  fromMilliseconds(value: unknown): number | undefined {
    if (typeof value === "number") return Number.isFinite(value) ? this.#track(value) : undefined;
    if (typeof value !== "string") return undefined;
    return /^\d+(?:\.\d+)?$/.test(value) ? this.#track(Number(value)) : this.#fromIso(value);
  }

  #fromIso(text: string): number | undefined {
    const found = isoTime.exec(text);
    if (found === null) return undefined;
    const [year, month, day, hour, minute, second = 0] = found.slice(1, 7).map((part) => Number(part ?? 0)) as [
      number,
      number,
      number,
      number,
      number,
      number,
    ];
    const [fraction = "", sign = "+", zoneHours = "0", zoneMinutes = "0"] = found.slice(7);
    const zone = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === "-" ? -1 : 1);
    const seconds = daysOf(year, month, day) * 86_400 + hour * 3_600 + (minute - zone) * 60 + second;
    return this.#since(BigInt(seconds) * 1_000_000_000n + BigInt(fraction.padEnd(9, "0").slice(0, 9)));
  }

  #track(atMs: number): number {
    this.#largestMs = Math.max(this.#largestMs, atMs);
    return atMs;
  }

  #since(nanoseconds: bigint): number {
    this.#track(Number(nanoseconds) / nanosecondsPerMs);
    this.#firstNs ??= nanoseconds;
    return Number(nanoseconds - this.#firstNs) / nanosecondsPerMs;
  }
}
