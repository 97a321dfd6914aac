import type { Parameters } from "../../tools/checkers/index.ts";
import { dialDefinitions, UsageError } from "../../tools/simulator/index.ts";

/**
 * How many times slower than usual the user has made the network; at least 1. A scenario multiplies its protocol's
 * fixed timeouts, which don't back off, by this factor, just as an operator would adapt them to the network.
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

/**
 * The value of a timeout parameter. The default is scaled with the delays, whereas a value that the user chose stays as
 * it is.
 */
export const timeoutOf = (valueMs: number, defaultMs: number, slowdown: number): number =>
  valueMs === defaultMs ? defaultMs * slowdown : valueMs;

/** Multiplies every option that is a time. Such an option is recognized by its name, as in `heartbeatMs`. */
export const slowed = <Options extends object>(options: Options, slowdown: number): Options =>
  Object.fromEntries(
    Object.entries(options).map(([name, value]) => [
      name,
      name.endsWith("Ms") && typeof value === "number" ? value * slowdown : value,
    ]),
  ) as Options;
