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

const checkCharacters = (text: string): void => {
  const wrong = /[^\w-]/.exec(text)?.[0];
  if (wrong !== undefined)
    throw new UsageError(`a replay string contains only letters, digits, - and _, but found "${wrong}"`);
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
  const body = encode([...parts, ...optionalParts(replay)]).toBase64({ alphabet: "base64url", omitPadding: true });
  return prefix + body + checksumOf(body);
};

/** Decodes a replay string. Throws UsageError if it is invalid. */
export const parseReplay = (text: string): Replay => {
  if (!text.startsWith(prefix))
    throw new UsageError(`a replay string starts with "${prefix}"; copy all of it from the output of run`);
  try {
    const coded = text.slice(prefix.length);
    checkCharacters(coded);
    const [scenario, code, network, nodes, timing, parameters, kind, run, property, mutant, order, faults] = decode(
      Uint8Array.fromBase64(stripChecksum(coded), { alphabet: "base64url" }),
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
