import { decode, type Edit, encode, hashText, type SystemModel } from "../../../model/index.ts";
import type { Parameters } from "../../checkers/index.ts";
import type { RunSource } from "../engine/run-input.ts";
import type { Fault } from "../faults/fault.ts";
import { UsageError } from "../scenario/usage-error.ts";

/*
 * A replay string is "q1:", then the run's description in the binary codec as unpadded base64url, then a checksum of
 * four characters. It holds no events: the simulator is deterministic, so the seed and the edits reproduce them.
 */

/** Everything needed to reproduce one run. */
export interface Replay {
  /** Scenario id, or `file:` and the hash of a user's file. */
  readonly scenario: string;
  /** Version of the code that produced the run. Another version may behave differently. */
  readonly code: string;
  readonly model: SystemModel;
  readonly parameters: Parameters;
  readonly source: RunSource;
  /** The mutant whose rules were applied, if any. */
  readonly mutant?: string | undefined;
  /** The property that the run violates, if any. */
  readonly property?: string | undefined;
  /** The order of events, if an adversary chose it. `source` is then ignored. */
  readonly schedule?: AdversarySchedule | undefined;
  /** Faults that the user injected, in addition to the scenario's. */
  readonly faults?: readonly Fault[] | undefined;
}

/** An order of events that an adversary chose. */
export interface AdversarySchedule {
  /** For each step, the index of the pending event that runs. */
  readonly steps: readonly number[];
  /** Index of the first step of a cycle that repeats forever; null if there is no cycle. */
  readonly loopFrom: number | null;
}

const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const prefix = "q1:";
const damaged = "this replay string is damaged or truncated; copy all of it from the output of run";

const toBase64 = (bytes: Uint8Array): string => {
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const word = (bytes[at]! << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    const chars =
      alphabet[word >> 18]! + alphabet[(word >> 12) & 63]! + alphabet[(word >> 6) & 63]! + alphabet[word & 63]!;
    text += chars.slice(0, Math.min(4, bytes.length - at + 1));
  }
  return text;
};

const fromBase64 = (text: string): Uint8Array => {
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  for (let at = 0; at < text.length; at += 4) {
    let word = 0;
    for (let digit = 0; digit < 4; digit++) {
      const value = at + digit < text.length ? alphabet.indexOf(text[at + digit]!) : 0;
      if (value < 0)
        throw new UsageError(`a replay string contains only letters, digits, - and _, but found "${text[at + digit]}"`);
      word = (word << 6) | value;
    }
    const to = (at / 4) * 3;
    bytes[to] = word >> 16;
    if (to + 1 < bytes.length) bytes[to + 1] = (word >> 8) & 255;
    if (to + 2 < bytes.length) bytes[to + 2] = word & 255;
  }
  return bytes;
};

const checksumLength = 4;

/** Without a checksum, a string with one wrong character would often replay a different run without any error. */
const checksumOf = (body: string): string => {
  const hash = hashText(0, body);
  return Array.from({ length: checksumLength }, (_, at) => alphabet[(hash >>> (6 * at)) & 63]!).join("");
};

/** Verifies and strips the checksum. Throws UsageError if it does not match. */
const stripChecksum = (text: string): string => {
  const body = text.slice(0, -checksumLength);
  if (checksumOf(body) !== text.slice(-checksumLength)) throw new UsageError(damaged);
  return body;
};

/** Groups edits by name, so that each name is stored once. */
const packEdits = (edits: readonly Edit[]): Map<string, number[]> => {
  const packed = new Map<string, number[]>();
  for (const { name, which, count, value } of edits)
    packed.set(name, [...(packed.get(name) ?? []), which, count, value]);
  return packed;
};

const unpackEdits = (packed: ReadonlyMap<string, readonly number[]>): Edit[] => {
  const edits: Edit[] = [];
  for (const [name, numbers] of packed) {
    for (let at = 0; at + 2 < numbers.length; at += 3)
      edits.push({ name, which: numbers[at]!, count: numbers[at + 1]!, value: numbers[at + 2]! });
  }
  return edits;
};

/** The optional trailing fields. Absent ones at the end are omitted. */
const optionalParts = ({ schedule, faults }: Replay): readonly unknown[] => {
  const order = schedule === undefined ? null : [schedule.steps, schedule.loopFrom];
  if (faults !== undefined && faults.length > 0) return [order, faults];
  return order === null ? [] : [order];
};

/** Encodes a run as a replay string. */
export const replayString = (replay: Replay): string => {
  const { scenario, code, model, parameters, source, property, mutant } = replay;
  const run =
    source.kind === "seed"
      ? [source.seed, packEdits(source.edits)]
      : [source.path, source.crashesMax, source.lossesMax];
  const { network, nodes, timing } = model;
  const parts = [scenario, code, network, nodes, timing, parameters, source.kind, run, property, mutant];
  const body = toBase64(encode([...parts, ...optionalParts(replay)]));
  return prefix + body + checksumOf(body);
};

/** Decodes a replay string. Throws UsageError if it is invalid. */
export const parseReplay = (text: string): Replay => {
  if (!text.startsWith(prefix))
    throw new UsageError(`a replay string starts with "${prefix}"; copy all of it from the output of run`);
  try {
    const coded = text.slice(prefix.length);
    fromBase64(coded); // Reports an invalid character by name, which a checksum mismatch cannot.
    const [scenario, code, network, nodes, timing, parameters, kind, run, property, mutant, order, faults] = decode(
      fromBase64(stripChecksum(coded)),
    ) as [
      string,
      string,
      SystemModel["network"],
      SystemModel["nodes"],
      SystemModel["timing"],
      Parameters,
      string,
      unknown[],
      string | undefined,
      string | undefined,
      [number[], number | null] | null | undefined,
      Fault[] | undefined,
    ];
    const source: RunSource =
      kind === "seed"
        ? { kind: "seed", seed: run[0] as number, edits: unpackEdits(run[1] as Map<string, number[]>) }
        : { kind: "path", path: run[0] as number[], crashesMax: run[1] as number, lossesMax: run[2] as number };
    const replay = { scenario, code, model: { network, nodes, timing }, parameters, source, property, mutant };
    return {
      ...replay,
      ...(order == null ? {} : { schedule: { steps: order[0], loopFrom: order[1] } }),
      ...(faults === undefined ? {} : { faults }),
    };
  } catch (thrown) {
    if (thrown instanceof UsageError) throw thrown;
    throw new UsageError(damaged);
  }
};
