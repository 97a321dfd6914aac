/*
 * Validates and converts the records of a trace file: the header and the events. Unknown fields are ignored, so fields
 * can be added without a new format version. Unknown event kinds are rejected, because they cannot be drawn.
 */
import {
  assert,
  describe,
  type NodeId,
  networkModels,
  nodeModels,
  type SystemModel,
  type TraceEvent,
  type TraceHeader,
  type TraceKind,
  timingModels,
  traceFormat,
} from "../../../model/index.ts";
import { fromJson, type Json, toJson } from "./plain-json.ts";
import { TraceError } from "./trace-error.ts";

/** A parsed JSON object that has not been validated. */
export interface RawRecord {
  readonly [field: string]: unknown;
}

const kindsKnown: { readonly [Kind in TraceKind]: true } = {
  boot: true,
  call: true,
  answer: true,
  send: true,
  deliver: true,
  drop: true,
  timer: true,
  settled: true,
  durable: true,
  request: true,
  indication: true,
  disk: true,
  crash: true,
  recover: true,
  pause: true,
  fault: true,
  note: true,
};

/** Every kind of event, in the order of `TraceKind`. */
export const traceKinds: readonly TraceKind[] = Object.keys(kindsKnown) as TraceKind[];

const remedy = "restore this line, or write the trace again (--trace FILE)";

/** The error for a line with invalid contents. */
export const malformed = (what: string): TraceError => new TraceError(`${what}; ${remedy}`);

const unexpected = (path: string, expected: string, found: unknown): TraceError =>
  malformed(`${path}: expected ${expected}, found ${found === undefined ? "nothing" : describe(found, 40)}`);

type Read<T> = (found: unknown, path: string) => T;

const string: Read<string> = (found, path) => {
  if (typeof found !== "string") throw unexpected(path, "a string", found);
  return found;
};

const finite: Read<number> = (found, path) => {
  if (typeof found !== "number") throw unexpected(path, "a number", found);
  return found;
};

/** JSON has no literal for infinity, but `1e999` parses as one. */
const milliseconds: Read<number> = (found, path) => {
  if (!Number.isFinite(finite(found, path))) throw unexpected(path, "a time in milliseconds", found);
  return found as number;
};

const wholeNumber: Read<number> = (found, path) => {
  if (!Number.isSafeInteger(found)) throw unexpected(path, "an integer", found);
  return found as number;
};

const count: Read<number> = (found, path) => {
  if (wholeNumber(found, path) < 0) throw unexpected(path, "a non-negative integer", found);
  return found as number;
};

const oneOf =
  <T extends string>(values: readonly T[]): Read<T> =>
  (found, path) => {
    const value = values.find((known) => known === found);
    if (value === undefined) throw unexpected(path, `one of ${values.join(", ")}`, found);
    return value;
  };

const record: Read<RawRecord> = (found, path) => {
  if (typeof found !== "object" || found === null || Array.isArray(found)) throw unexpected(path, "an object", found);
  return found as RawRecord;
};

const listOf =
  <T>(read: Read<T>): Read<readonly T[]> =>
  (found, path) => {
    if (!Array.isArray(found)) throw unexpected(path, "a list", found);
    return found.map((item, index) => read(item, `${path}[${index}]`));
  };

const plain: Read<unknown> = (found, path) => {
  try {
    return fromJson(found, path);
  } catch (error) {
    throw error instanceof TraceError ? malformed(error.message) : error;
  }
};

const model: Read<SystemModel> = (found, path) => {
  const raw = record(found, path);
  return {
    network: oneOf(networkModels)(raw["network"], `${path}.network`),
    nodes: oneOf(nodeModels)(raw["nodes"], `${path}.nodes`),
    timing: oneOf(timingModels)(raw["timing"], `${path}.timing`),
  };
};

const parameters: Read<TraceHeader["parameters"]> = (found, path) => {
  const read: { [name: string]: number | string | boolean } = {};
  for (const [name, raw] of Object.entries(record(plain(found, path), path))) {
    if (typeof raw !== "number" && typeof raw !== "string" && typeof raw !== "boolean") {
      throw unexpected(`${path}.${name}`, "a number, a string, true or false", raw);
    }
    read[name] = raw;
  }
  return read;
};

const nodes: Read<TraceHeader["nodes"]> = (found, path) => {
  const read = listOf((item, at) => {
    const node = record(item, at);
    const renumbered = node["idInData"] === undefined ? {} : { idInData: count(node["idInData"], `${at}.idInData`) };
    return { id: count(node["id"], `${at}.id`), name: string(node["name"], `${at}.name`), ...renumbered };
  })(found, path);
  if (new Set(read.map(({ id }) => id)).size < read.length) throw malformed(`${path}: two nodes have the same id`);
  return read;
};

const labels: Read<NonNullable<TraceHeader["labels"]>> = (found, path) =>
  Object.fromEntries(Object.entries(record(found, path)).map(([name, raw]) => [name, string(raw, `${path}.${name}`)]));

const violation: Read<NonNullable<TraceHeader["violation"]>> = (found, path) => {
  const raw = record(found, path);
  // Some stored traces have a missing loop as `{"#undefined":true}`.
  const loop = plain(raw["loop"] ?? null, `${path}.loop`) ?? undefined;
  return {
    property: string(raw["property"], `${path}.property`),
    kind: oneOf(["safety", "liveness"] as const)(raw["kind"], `${path}.kind`),
    clause: string(raw["clause"], `${path}.clause`),
    events: listOf(count)(raw["events"], `${path}.events`),
    ...(loop === undefined ? {} : { loop: count(loop, `${path}.loop`) }),
  };
};

/**
 * Validates a header of the current version.
 *
 * @throws TraceError naming the first invalid field.
 */
export const readHeader = (raw: RawRecord): TraceHeader => {
  const header: TraceHeader = {
    format: oneOf([traceFormat])(raw["format"], "format"),
    version: count(raw["version"], "version"),
    scenario: string(raw["scenario"], "scenario"),
    model: model(raw["model"], "model"),
    parameters: parameters(raw["parameters"], "parameters"),
    seed: wholeNumber(raw["seed"], "seed"),
    code: string(raw["code"], "code"),
    nodes: nodes(raw["nodes"], "nodes"),
  };
  return {
    ...header,
    ...(raw["labels"] === undefined ? {} : { labels: labels(raw["labels"], "labels") }),
    ...(raw["edits"] === undefined ? {} : { edits: listOf(plain)(raw["edits"], "edits") }),
    ...(raw["violation"] === undefined ? {} : { violation: violation(raw["violation"], "violation") }),
  };
};

const decision: Read<NonNullable<TraceEvent["decision"]>> = (found, path) => {
  const raw = record(found, path);
  return {
    name: string(raw["name"], `${path}.name`),
    value: count(raw["value"], `${path}.value`),
    alternatives: count(raw["alternatives"], `${path}.alternatives`),
  };
};

const change: Read<NonNullable<TraceEvent["changes"]>[number]> = (found, path) => {
  const raw = record(found, path);
  return {
    path: string(raw["path"], `${path}.path`),
    before: plain(raw["before"], `${path}.before`),
    after: plain(raw["after"], `${path}.after`),
  };
};

type Readers = { readonly [Field in keyof Required<TraceEvent>]: Read<NonNullable<TraceEvent[Field]> | unknown> };

const readersOf = (nodeIds: ReadonlySet<NodeId>): Readers => {
  const node: Read<NodeId> = (found, path) => {
    if (!nodeIds.has(found as NodeId)) throw unexpected(path, "the id of a node in the header", found);
    return found as NodeId;
  };
  return {
    id: count,
    kind: oneOf(traceKinds),
    node,
    incarnation: count,
    at: milliseconds,
    monotonic: milliseconds,
    wall: milliseconds,
    cause: count,
    peer: node,
    path: string,
    name: string,
    data: plain,
    round: string,
    twin: count,
    decision,
    stateHash: wholeNumber,
    changes: listOf(change),
  };
};

const fieldsRequired: readonly (keyof TraceEvent)[] = ["id", "kind", "at"];

/** Creates a validator for the events of one file. It also checks that ids ascend and that causes precede effects. */
export const eventReader = (header: TraceHeader): ((raw: RawRecord) => TraceEvent) => {
  const readers = Object.entries(readersOf(new Set(header.nodes.map(({ id }) => id))));
  let previousId = -1;
  return (raw) => {
    const read: { [field: string]: unknown } = {};
    for (const field of fieldsRequired) if (raw[field] === undefined) throw unexpected(field, "a value", undefined);
    for (const [field, reader] of readers) if (raw[field] !== undefined) read[field] = reader(raw[field], field);
    const event = read as unknown as TraceEvent;
    if (event.id <= previousId) throw malformed(`id: expected a number above ${previousId}, found ${event.id}`);
    if (event.cause !== undefined && event.cause >= event.id) {
      throw malformed(`cause: expected an event before ${event.id}, found ${event.cause}`);
    }
    previousId = event.id;
    return event;
  };
};

/** A record to write. `JSON.stringify` omits its undefined fields. */
export interface JsonRecord {
  readonly [field: string]: Json | undefined;
}

export const toHeaderRecord = (header: TraceHeader): JsonRecord => ({
  format: header.format,
  version: header.version,
  scenario: header.scenario,
  model: { network: header.model.network, nodes: header.model.nodes, timing: header.model.timing },
  parameters: toJson(header.parameters, "parameters"),
  seed: header.seed,
  code: header.code,
  nodes: header.nodes.map(({ id, name, idInData }) => (idInData === undefined ? { id, name } : { id, name, idInData })),
  labels: header.labels,
  edits: header.edits === undefined ? undefined : toJson(header.edits, "edits"),
  violation: header.violation as Json | undefined,
});

/**
 * Converts an event to JSON. If `data` is undefined, the field is omitted.
 *
 * @throws TraceError if the data is not plain.
 */
export const toEventRecord = (event: TraceEvent): JsonRecord => {
  const place = `event ${event.id}`;
  assert(Number.isFinite(event.at), "the time of an event is a finite number of milliseconds");
  return {
    id: event.id,
    kind: event.kind,
    node: event.node,
    incarnation: event.incarnation,
    at: event.at,
    monotonic: event.monotonic,
    wall: event.wall,
    cause: event.cause,
    peer: event.peer,
    path: event.path,
    name: event.name,
    data: event.data === undefined ? undefined : toJson(event.data, `${place}: data`),
    round: event.round,
    twin: event.twin,
    decision: event.decision && {
      name: event.decision.name,
      value: event.decision.value,
      alternatives: event.decision.alternatives,
    },
    stateHash: event.stateHash,
    changes: event.changes?.map(({ path, before, after }) => ({
      path,
      before: toJson(before, `${place}: changes of ${path}`),
      after: toJson(after, `${place}: changes of ${path}`),
    })),
  };
};
