import { isIP } from "node:net";
import { InvalidArgumentError } from "commander";
import type { Settings } from "../../tools/reports/reference-models.ts";
import { type Shard, shardsMax } from "../../tools/reports/shards/shard.ts";
import { complain } from "../terminal/terminal.ts";

/** Parses a whole number within a range. */
export const wholeNumber =
  (min: number, max: number) =>
  (text: string): number => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max)
      throw new InvalidArgumentError(`Give a whole number from ${min} to ${max}.`);
    return value;
  };

/** Parses a number of seconds. */
export const secondsOption = (text: string): number => {
  const value = Number(text);
  if (!(value > 0 && value <= 1_000_000))
    throw new InvalidArgumentError("Give a number of seconds above 0 and at most 1,000,000.");
  return value;
};

/** Parses `HOST:PORT`. */
export const addressOption = (text: string): string => {
  if (!/^(?:\[[0-9a-fA-F:]+\]|[^\s:[\]]+):\d{1,5}$/.test(text))
    throw new InvalidArgumentError("Give HOST:PORT, such as 10.0.0.4:7600 or [::1]:7600.");
  return text;
};

/** Parses a host name or an IP address without a port. */
export const hostOption = (text: string): string => {
  if (isIP(text) === 0 && !/^(?:\*\.)?[A-Za-z0-9_-]+(?:\.[A-Za-z0-9_-]+)*$/.test(text))
    throw new InvalidArgumentError(
      "Give a host name or an IP address without a port, such as db-0.example or 10.0.0.1.",
    );
  return text;
};

/** Parses `NAME=VALUE`, once for each parameter. If a name has two values, it warns and takes the last. */
export const setting = (text: string, before: Settings = {}): Settings => {
  const at = text.indexOf("=");
  if (at <= 0 || at === text.length - 1) throw new InvalidArgumentError("Give NAME=VALUE, such as n=5.");
  const name = text.slice(0, at);
  const value = text.slice(at + 1);
  if (Object.hasOwn(before, name) && before[name] !== value)
    complain(`quorate: --set ${text} overrides --set ${name}=${before[name]}.`);
  return { ...before, [name]: value };
};

/** Parses JSON. Anything else is taken as a string. */
export const jsonOption = (text: string): unknown => {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
};

/** Parses a comma-separated list. */
export const list =
  <T>(one: (text: string) => T) =>
  (text: string): readonly T[] => {
    const parts = text.split(",").map((part) => part.trim());
    if (parts.some((part) => part === ""))
      throw new InvalidArgumentError("Give a comma-separated list, such as a,b,c.");
    return parts.map((part) => one(part));
  };

/** Parses `3/10`. */
export const shardValue = (text: string): Shard => {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(text) ? text.split("/").map(Number) : [];
  if (index < 1 || index > count || count > shardsMax)
    throw new InvalidArgumentError(`Give I/N, such as 3/10. I counts from 1 to N, and N is at most ${shardsMax}.`);
  return { index, count };
};

export const portMax = 65_535;

/** Parses a port to listen on; 0 means any free one. */
export const portOption: (text: string) => number = wholeNumber(0, portMax);
