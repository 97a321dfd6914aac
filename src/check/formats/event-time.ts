const nanosecondsAMillisecond = 1e6;

/** A date and a time as ISO 8601 has them. */
const isoTime = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s?(?:Z|UTC|([+-])(\d\d):?(\d\d)?)?$/;

/** Days since 1970 of a date in the Gregorian calendar: years begin in March, so that the leap day is their last. */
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
 * Reads the times of events, in milliseconds. Nanoseconds since 1970 do not fit a number: they are counted from the first
 * one that is read, so one clock serves all files of a history.
 */
export class EventClock {
  #firstNs: bigint | undefined;

  /** A time in nanoseconds, or as text; undefined where it is none. */
  fromNanoseconds(value: unknown): number | undefined {
    if (typeof value === "number") return Number.isFinite(value) ? value / nanosecondsAMillisecond : undefined;
    if (typeof value !== "string") return undefined;
    if (/^\d{1,15}(?:\.\d+)?$/.test(value)) return Number(value) / nanosecondsAMillisecond;
    return /^\d{16,30}$/.test(value) ? this.#since(BigInt(value)) : this.#fromIso(value);
  }

  /** A time in milliseconds, or as text; undefined where it is none. */
  fromMilliseconds(value: unknown): number | undefined {
    if (typeof value === "number") return Number.isFinite(value) ? value : undefined;
    if (typeof value !== "string") return undefined;
    return /^\d+(?:\.\d+)?$/.test(value) ? Number(value) : this.#fromIso(value);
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

  #since(nanoseconds: bigint): number {
    this.#firstNs ??= nanoseconds;
    return Number(nanoseconds - this.#firstNs) / nanosecondsAMillisecond;
  }
}
