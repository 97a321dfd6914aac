import { editDistance } from "../text/edit-distance.ts";
import { type Expected, isExpected } from "./check-argument.ts";

/**
 * A table of all options of a type. The compiler refuses a table that is incomplete. Each name maps to `true`, to a
 * table of its nested options, or to the `Expected` value for `checkFields`, which may have such a table as `options`.
 */
export type KnownOptions<Options> = {
  readonly [Name in keyof Options]-?:
    | true
    | KnownOptions<NonNullable<Options[Name]>>
    | (Expected & { readonly options?: object });
};

/** The part of Node's `process` that is used here. Browsers have none. */
declare const process: { readonly emitWarning?: (message: string, options: object) => void } | undefined;

const warned = new Set<string>();

/** Simulated programs share this module, and no run may depend on an earlier one. */
export const forgetWarnings = (): void => warned.clear();

/** Limits on the warnings. If data is passed as options by mistake, it may have any number of names, of any length. */
const warningsMax = 1_000;
const nameLengthMax = 60;

/**
 * Edit distance relative to the length. If one name contains the other, as `ttlMs` contains `ttl`, they count as nearer
 * than any typo.
 */
const distance = (one: string, other: string): number => {
  const a = one.toLowerCase();
  const b = other.toLowerCase();
  const contains = Math.min(a.length, b.length) > 2 && (a.includes(b) || b.includes(a));
  return editDistance(a, b) / Math.max(a.length, b.length) - Number(contains);
};

const remedyFor = (name: string, names: readonly string[], path: string): string => {
  const [nearest] = [...names].sort((one, other) => distance(name, one) - distance(name, other));
  if (nearest === undefined) return "This call has no options.";
  const remedy = `The nearest known option is "${path}${nearest}".`;
  // Users bring these names from other libraries. The nearest option is not what they want, so add a hint.
  if (name === "prefix") return `${remedy} To select keys by a prefix, pass { prefix: "a/" } in place of the key.`;
  if (/^(timeout|wait|deadline)/.test(name) && names.includes("signal") && !names.includes("timeoutMs"))
    return `${remedy} To limit the time, pass { signal: AbortSignal.timeout(ms) }.`;
  return remedy;
};

/** The remedies for options that are valid elsewhere, by name. */
export type Remedies = ReadonlyMap<string, string>;

const warn = (call: string, path: string, name: string, known: object, remedy: string | undefined): void => {
  const names = Object.keys(known);
  // Warn once for each mistake. Nested options are passed on from function to function, so one mistake would show up
  // under several calls. They are therefore identified by their list of known names instead of by the call.
  const key = `${path === "" ? call : names}: ${name}`;
  if (warned.has(key) || warned.size >= warningsMax) return;
  warned.add(key);
  const message = `${call}: the unknown option ${JSON.stringify(path + name)} is ignored. ${remedy ?? remedyFor(name, names, path)}`;
  // A warning changes no state of a protocol, so runs stay deterministic.
  if (typeof process !== "undefined") process.emitWarning?.(message, { code: "QUORATE_UNKNOWN_OPTION" });
};

/**
 * Emits a process warning for each unknown option, once for each call and name. It does not throw, since programs that
 * pass such an option must keep running. `known` is a `KnownOptions`.
 */
export const warnOfUnknownOptions = (
  call: string,
  options: unknown,
  known: object,
  path = "",
  remedies?: Remedies,
): void => {
  if (typeof options !== "object" || options === null || Array.isArray(options) || ArrayBuffer.isView(options)) return;
  for (const name in options) {
    const entry = (known as Record<string, object | true>)[name]!;
    const nested = isExpected(entry) ? ((entry as { readonly options?: object }).options ?? true) : entry;
    if (nested === true) continue;
    if (!Object.hasOwn(known, name)) warn(call, path, name.slice(0, nameLengthMax), known, remedies?.get(name));
    else warnOfUnknownOptions(call, (options as Record<string, unknown>)[name], nested, `${path}${name}.`);
  }
};

/** Only the known options, for passing them on to a function that would warn of the others again. */
export const onlyKnown = <Options extends object>(options: Options, known: object): Options =>
  Object.fromEntries(Object.entries(options).filter(([name]) => Object.hasOwn(known, name))) as Options;
