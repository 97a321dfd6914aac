// A system's file may not have been type-checked, so every field is checked here.

import {
  aBoolean,
  aFunction,
  anObject,
  aPath,
  type Expected,
  isObject,
  milliseconds,
  optional,
  wholeNumber,
} from "../model/arguments/check-argument.ts";
import { describe } from "../model/index.ts";
import { nearest } from "../model/text/nearest.ts";
import { UsageError } from "../tools/simulator/index.ts";
import { fixedPostgresSettings } from "./databases/postgres.ts";
import { fixedRedisSettings } from "./databases/redis.ts";
import type { ClusterHosts, PostgresOptions, ProgramHost, RedisOptions, System, SystemFaults } from "./system.ts";
import { isZoneInForce } from "./time-zone.ts";

type Fields<Shape> = { readonly [Name in keyof Required<Shape>]: Expected };

const areTexts = (values: readonly unknown[]): boolean => values.every((value) => typeof value === "string");
const texts: Expected = { words: "an array of strings", accepts: (value) => Array.isArray(value) && areTexts(value) };
const duration: Expected = {
  words: `${milliseconds.words}, up to a billion`,
  accepts: (value) => milliseconds.accepts(value) && (value as number) <= 1e9,
};

const hostsMax = 32;
const budget = optional(wholeNumber(0, 100));

const changeFields: Fields<Pick<ProgramHost, "args" | "env">> = {
  args: optional(texts),
  env: optional({
    words:
      "an object whose values are strings, without a TZ of its own (all hosts have the time zone of the quorate command, so set TZ there)",
    accepts: (value) =>
      isObject(value) && areTexts(Object.values(value)) && (!("TZ" in value) || isZoneInForce(String(value["TZ"]))),
  }),
};

/** A relative key would name a different file in each folder, also inside packages. */
const standIns = optional({
  words: 'an object from names of modules (not paths) to files, such as { sharp: "./fake-sharp.cjs" }',
  accepts: (value) =>
    isObject(value) &&
    !Array.isArray(value) &&
    Object.entries(value).every(([specifier, file]) => !/^\.{0,2}(?:\/|$)/.test(specifier) && aPath.accepts(file)),
});

const programFields: Fields<ProgramHost> = {
  run: aPath,
  ...changeFields,
  cwd: optional(aPath),
  nodeOptions: optional(texts),
  standIns,
  disk: optional({ words: 'an absolute path, such as "/data"', accepts: (value) => /^\/./.test(String(value)) }),
  restart: optional({
    words: '"always", "on-failure" or "never"',
    accepts: (value) => value === "always" || value === "on-failure" || value === "never",
  }),
  manual: optional(aBoolean),
  mayThrow: optional(aBoolean),
};

const clusterFields: Fields<ClusterHosts> = { cluster: wholeNumber(1, 9) };

const sqlName = optional({
  words: "a name of 1 to 63 letters, digits, dots, hyphens or underscores",
  accepts: (value) => typeof value === "string" && /^[\w.-]{1,63}$/.test(value),
});

const settings = optional({
  words: "an object from names of settings to strings, numbers or booleans",
  accepts: (value) =>
    isObject(value) &&
    Object.entries(value).every(
      ([name, one]) => /^\w[\w.-]*$/.test(name) && /^(?:string|number|boolean)$/.test(typeof one),
    ),
});

const init = optional({
  words: 'the path of a SQL script, or a program such as { run: "./migrate.js" }',
  accepts: (value) => aPath.accepts(value) || isObject(value),
});

const initFields: Fields<Exclude<PostgresOptions["init"], string | undefined>> = {
  run: programFields.run,
  ...changeFields,
  cwd: programFields.cwd,
  nodeOptions: programFields.nodeOptions,
  standIns,
};

const postgresFields: Fields<PostgresOptions> = { user: sqlName, database: sqlName, init, settings };
const redisFields: Fields<RedisOptions> = { settings };

const databases = [
  { kind: "postgres", fields: postgresFields, fixed: fixedPostgresSettings },
  { kind: "redis", fields: redisFields, fixed: fixedRedisSettings },
];

const faultFields: Fields<SystemFaults> = {
  crashes: budget,
  powerLosses: budget,
  partitions: budget,
  resets: budget,
  delays: budget,
  pauses: budget,
  clockSteps: budget,
  fullDisks: budget,
  damagedDisks: budget,
  descriptorLimits: budget,
  hosts: optional(texts),
  durationMsMax: optional(duration),
};

const systemFields: Fields<System> = {
  hosts: anObject,
  standIns,
  faults: optional(anObject),
  timeoutMs: optional(duration),
  linearizable: optional({
    words: "a specification with an initial value, such as specifications.register(null)",
    accepts: (value) =>
      isObject(value) &&
      typeof value["step"] === "function" &&
      !(isObject(value["register"]) && value["register"]["initial"] === undefined),
  }),
  test: aFunction,
};

/** Says that `name` is none of the known names, and suggests one. */
export const unknownText = (what: string, name: string, known: readonly string[]): string => {
  const near = nearest(name, known);
  return `${what} "${name}". ${near === undefined ? `Use one of: ${known.join(", ")}` : `Did you mean "${near}"?`}`;
};

const check = (where: string, value: unknown, fields: { readonly [name: string]: Expected }): void => {
  if (!isObject(value)) throw new UsageError(`${where} must be an object, not ${describe(value)}`);
  const unknown = Object.keys(value).find((name) => !Object.hasOwn(fields, name));
  if (unknown !== undefined) throw new UsageError(unknownText(`${where} has no field`, unknown, Object.keys(fields)));
  for (const [name, { words, accepts }] of Object.entries(fields))
    if (!accepts(value[name]))
      throw new UsageError(`${name} of ${where} must be ${words}, not ${describe(value[name])}`);
};

const checkDatabase = (where: string, host: unknown, { kind, fields, fixed }: (typeof databases)[number]): void => {
  check(where, host, { [kind]: anObject });
  const options: PostgresOptions & RedisOptions = Object(host)[kind];
  check(`${kind} of ${where}`, options, fields);
  if (isObject(options.init)) check(`init of ${where}`, options.init, initFields);
  const plain = (name: string): string => name.toLowerCase().replaceAll("-", "_");
  const taken = Object.keys(options.settings ?? {}).find((name) => fixed.map(plain).includes(plain(name)));
  if (taken !== undefined) throw new UsageError(`${where} can't set ${taken}, which the simulation decides: remove it`);
};

const checkHost = (where: string, host: unknown): void => {
  const database = databases.find(({ kind }) => kind in Object(host));
  if (database !== undefined) return checkDatabase(where, host, database);
  if ("run" in Object(host)) return check(where, host, programFields);
  if ("cluster" in Object(host)) return check(where, host, clusterFields);
  // Without a kind, the host may have misspelt any of them.
  check(where, host, { ...programFields, ...clusterFields, postgres: anObject, redis: anObject });
};

/** Checks the second argument of `sim.start`. */
export const checkChanges = (changes: unknown): void => check("the argument of sim.start", changes, changeFields);

/** Throws UsageError unless every field is known and valid. */
export const checkSystem = ({ kind: _, ...definition }: System & { readonly kind?: unknown }): void => {
  check("the system", definition, systemFields);
  check("faults", definition.faults ?? {}, faultFields);
  const hosts = Object.entries(definition.hosts);
  if (hosts.length > hostsMax) throw new UsageError(`a system can have ${hostsMax} hosts, not ${hosts.length}`);
  for (const [name, host] of hosts) {
    if (!/^[a-z][a-z\d._-]*$/.test(name) || name === "test" || name === "localhost")
      throw new UsageError(
        `"${name}" can't name a host: use a DNS name in lower case, other than "test" and "localhost"`,
      );
    checkHost(`the host ${name}`, host);
  }
};
