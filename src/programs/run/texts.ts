// Values and errors of programs, in few words.
import { basename } from "node:path";
import { inspect, stripVTControlCharacters } from "node:util";
import type { CallOutcome } from "../../tools/simulator/campaign/box-summary.ts";
import { placeOf } from "../modules/stack-traces.ts";
import { shortened } from "../shortened.ts";

const errorLengthMax = 400;
const outcomeLengthMax = { value: 30, error: 70 } as const;
const framesMax = 6;

/** The status of a response of `fetch`, of `node:http`, or of a client such as axios. */
const statusOf = (value: unknown): number | undefined => {
  if (!("headers" in Object(value))) return undefined;
  const { status, statusCode } = Object(value);
  return [status, statusCode].find((number) => typeof number === "number");
};

export const valueText = (value: unknown): string => {
  const status = statusOf(value);
  if (status !== undefined) return `status ${status}`;
  if (typeof value === "string") return shortened(JSON.stringify(value));
  return shortened(inspect(value, { depth: 2, breakLength: Number.POSITIVE_INFINITY, compact: true }));
};

const messageOf = (error: unknown): string => {
  const { message, name } = Object(error);
  return typeof message === "string" ? message || String(name) : valueText(error);
};

/** The message, and that of the cause: `fetch failed` alone says nothing. */
export const errorText = (error: unknown): string => {
  const { cause } = Object(error);
  const messages = new Set([messageOf(error), ...(cause === undefined ? [] : [messageOf(cause)])]);
  const text = [...messages].join(": ");
  return shortened(stripVTControlCharacters(text).replace(/\s+/g, " ").trim(), errorLengthMax);
};

/** The code of a failed system call says as much as its message, which also has an address. */
const briefMessageOf = (error: unknown): string => {
  const { code, syscall } = Object(error);
  return typeof code === "string" && syscall !== undefined ? code : messageOf(error);
};

/** Like `errorText`, but shorter, and with the error's class if that says something. */
const briefErrorText = (error: unknown): string => {
  const { name = "Error", cause } = Object(error);
  const head = cause !== undefined ? messageOf(error) : name === "Error" ? undefined : String(name);
  const text = briefMessageOf(cause ?? error);
  return (head === undefined ? text : `${head}: ${text}`).replace(/\s+/g, " ").trim();
};

/** How one call has ended, for the verdict. */
export const outcomeOf = (settled: PromiseSettledResult<unknown>): CallOutcome => {
  if (settled.status === "rejected")
    return { kind: "error", text: shortened(briefErrorText(settled.reason), outcomeLengthMax.error), count: 1 };
  const kind = statusOf(settled.value) === undefined ? "value" : "status";
  return { kind, text: shortened(valueText(settled.value), outcomeLengthMax.value), count: 1 };
};

/** A package's file with the name of the package, and any other by its own name. */
const shortPath = (path: string): string =>
  path.includes("/node_modules/") ? path.split("/node_modules/").at(-1)! : basename(path);

/**
 * The first frames of an error's stack, without those of Node. If there are too many, each package keeps only its
 * innermost one, so that the callers appear.
 */
export const framesOf = (error: unknown): readonly string[] => {
  const lines = String(Object(error).stack ?? "").matchAll(
    /^\s+at (.*? \(|async )?(?:file:|webpack:)?(\/.*)(:\d+:\d+\)?)$/gm,
  );
  const frames = [...lines].map(([, name = "", path, place], at) => ({
    text: name + shortPath(path!) + place,
    owner: /.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path!)?.[0] ?? at,
  }));
  // An error of Node's own, such as that of an aborted response, has no other frames.
  if (frames.length === 0)
    return (
      String(Object(error).stack ?? "")
        .match(/(?<=^\s+at ).*\bnode:.*/gm)
        ?.slice(0, 3) ?? []
    );
  const firsts = frames.filter(({ owner }, at) => owner !== frames[at - 1]?.owner);
  return (frames.length > framesMax ? firsts : frames).slice(0, framesMax).map(({ text }) => text);
};

/** Appends the place of an error's stack to a text. */
export const withPlace = (text: string, error: unknown): string => {
  const place = placeOf(error);
  return place === "" ? text : `${text}, at ${place}`;
};
