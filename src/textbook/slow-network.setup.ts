import type { Parameters } from "../check/index.ts";
import { dialDefinitions, UsageError } from "../simulate/index.ts";

/**
 * How many times slower than usual the user has made the network; at least 1. A scenario multiplies by it those
 * timeouts of its protocol that don't back off: an operator would set them for the network too.
 */
export const slowdownOf = (
  settings: Parameters | undefined,
  usualDelayMsMax: number = dialDefinitions.delayMsMax.default,
): number => Math.max(1, Math.ceil(Number(settings?.["delayMsMax"] ?? 0) / usualDelayMsMax));

/** For a scenario whose properties state a time. @throws UsageError if the user's delays exceed `boundMs`. */
export const requireDelaysUpTo = (boundMs: number, settings: Parameters | undefined, reason: string): void => {
  const delayMsMax = Number(settings?.["delayMsMax"] ?? 0);
  if (delayMsMax > boundMs)
    throw new UsageError(`delayMsMax must be at most ${boundMs} in this scenario, not ${delayMsMax}: ${reason}`);
};

/** The value of a timeout parameter. Its default follows the delays, and any other value is the user's choice. */
export const timeoutOf = (valueMs: number, defaultMs: number, slowdown: number): number =>
  valueMs === defaultMs ? defaultMs * slowdown : valueMs;

/** Multiplies every option that is a time, which its name tells: `heartbeatMs`. */
export const slowed = <Options extends object>(options: Options, slowdown: number): Options =>
  Object.fromEntries(
    Object.entries(options).map(([name, value]) => [
      name,
      name.endsWith("Ms") && typeof value === "number" ? value * slowdown : value,
    ]),
  ) as Options;
