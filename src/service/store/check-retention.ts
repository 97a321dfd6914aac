import { checkFields, type Expected, isObject } from "../../model/arguments/check-argument.ts";

const isBound = ([name, value]: readonly [string, unknown]): boolean =>
  ["ms", "revisions", "bytes"].includes(name) && Number.isSafeInteger(value) && (value as number) > 0;

const retention: Expected = {
  words: '"off", or an object with one or more of ms, revisions and bytes, each a whole number above 0',
  accepts(value) {
    if (!isObject(value)) return value === undefined || value === "off";
    const given = Object.entries(value).filter(([, bound]) => bound !== undefined);
    return given.length > 0 && given.every(isBound);
  },
};

/** Validates the `retention` among the limits of a store. A misspelt bound would keep history forever. @throws ArgumentError. */
export const checkRetention = (limits: object): void =>
  checkFields("keyValueMachine", { ...limits }, { retention }, "keyValueMachine({ retention: { ms: 3_600_000 } })");
