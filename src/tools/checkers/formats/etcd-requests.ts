import type { Fields, RecordFields } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

interface EtcdValue {
  readonly Value?: string;
  readonly Hash?: number;
}

interface EtcdOperation {
  readonly Type?: string;
  readonly Put?: { readonly Key: string; readonly Value: EtcdValue };
  readonly Delete?: { readonly Key: string };
  readonly Range?: EtcdRange;
}

interface EtcdRange {
  readonly Start: string;
  readonly End?: string;
  readonly Revision?: number;
}

interface EtcdRequest {
  readonly Type?: string;
  readonly Range?: EtcdRange | null;
  readonly Txn?: {
    readonly Conditions?: readonly unknown[] | null;
    readonly OperationsOnSuccess?: readonly EtcdOperation[] | null;
  } | null;
}

interface EtcdResult {
  readonly KVs?: readonly { readonly Key?: string; readonly Value: EtcdValue }[] | null;
  readonly Count?: number;
  readonly Deleted?: number;
}

interface EtcdResponse {
  readonly Error?: string;
  readonly Range?: EtcdResult | null;
  readonly Txn?: { readonly Results?: readonly EtcdResult[] | null } | null;
}

/** etcd's tests record a long value as its hash. */
const textOf = (value: EtcdValue | undefined): string | null => {
  if (value === undefined) return null;
  return value.Value === "" && value.Hash ? `hash ${value.Hash}` : (value.Value ?? "");
};

const isOfOneKey = ({ End = "", Revision = 0 }: EtcdRange): boolean => End === "" && Revision === 0;

type Refuse = (what: string) => never;

/** A response without a result says nothing about the key, even if it has no error. */
const noResult = { status: "unknown" } as const;

const getOf = (key: string, result: EtcdResult | null | undefined, refuse: Refuse): RecordFields => {
  const call = { f: "get", key, value: null };
  if (!result) return { ...call, ...noResult };
  const found = result.KVs ?? [];
  if (found.length > 1 || found.some(({ Key = key }) => Key !== key) || (result.Count ?? 0) > found.length)
    refuse(`the KVs or the Count of this response do not fit a get of ${JSON.stringify(key)}`);
  return { ...call, output: textOf(found[0]?.Value), exists: found.length > 0 };
};

/** Converts a single-key get, put or delete. Returns `undefined` for any other request. */
const functionOf = (
  { Type, Range, Txn }: EtcdRequest,
  response: EtcdResponse,
  refuse: Refuse,
): RecordFields | undefined => {
  if (Type === "range" && Range && isOfOneKey(Range)) return getOf(Range.Start, response.Range, refuse);
  const operations = Txn?.OperationsOnSuccess ?? [];
  const [operation] = operations;
  if (operation === undefined || operations.length > 1 || (Txn?.Conditions ?? []).length > 0) return undefined;
  const result = response.Txn?.Results?.[0];
  if (operation.Type === "put-operation" && operation.Put !== undefined) {
    const value = textOf(operation.Put.Value);
    return { f: "put", key: operation.Put.Key, value, output: value };
  }
  if (operation.Type === "delete-operation" && operation.Delete !== undefined) {
    const answer = result ? { output: (result.Deleted ?? 0) > 0 } : noResult;
    return { f: "delete", key: operation.Delete.Key, value: null, ...answer };
  }
  if (operation.Type !== "range-operation" || operation.Range === undefined || !isOfOneKey(operation.Range))
    return undefined;
  return getOf(operation.Range.Start, result, refuse);
};

/**
 * Converts a record from etcd's robustness tests (operations.json) to a key-value operation. Returns `undefined` if the
 * record is not in that format. Throws for requests that the key-value model cannot express, such as ranges and
 * conditional transactions.
 */
export const etcdRequest = (source: SourceText, fields: Fields, offset: number): RecordFields | undefined => {
  const { ClientId, Input, Output, Call, Return, ...rest } = fields;
  if (typeof Input !== "object" || Input === null || !("Type" in Input && "Txn" in Input)) return undefined;
  const response = (Output ?? {}) as EtcdResponse;
  const operation = functionOf(Input as EtcdRequest, response, (what) => {
    throw source.error(`${what}: check how the response was recorded`, offset);
  });
  if (operation === undefined) {
    throw source.error(
      `this etcd request is not a get, put or delete of one key: exclude the clients that make such requests, found ${JSON.stringify((Input as EtcdRequest).Type)}`,
      offset,
    );
  }
  const others = Object.entries(response).filter(([name, value]) => value && !["Error", "Range", "Txn"].includes(name));
  const unread = [...Object.keys(rest), ...others.map(([name]) => `Output.${name}`)];
  return { client: ClientId, start: Call, end: Return, error: response.Error, unread, ...operation };
};
