// The fields of a request, and what makes them malformed (RFC 9113, sections 8.2 and 8.3).
//
// gRPC's clients send the application's metadata unchanged, and their users expect what grpc-go's server accepts. So a
// value may begin or end with white space, and a gRPC call is exempt from the rules about the meaning of fields in HTTP.

export interface Field {
  readonly name: string;
  readonly value: string;
  /** Its size as RFC 7541 counts it, in section 4.1. */
  readonly bytes: number;
  /** Kept with the field, so that an entry of a table is checked only once. */
  readonly validity: "valid" | "only in gRPC" | "invalid";
}

/** By name. It inherits nothing. As in etcd, a repeated field has its first value. */
export type RequestHeaders = { readonly [name: string]: string | undefined };

const validName = /^(?:[!#$%&'*+.^_`|~\da-z-]+|:(?:method|scheme|authority|path|protocol))$/;
const invalidValue = /[\0\n\r]/;
const forbiddenInHttp = new Set(["proxy-connection", "keep-alive", "transfer-encoding", "upgrade", ":protocol"]);
/** The authority is not checked, because etcdctl 3.4 sends a whole URL in its place. */
const valuesInHttp = new Map([
  [":method", /^[!#$%&'*+.^`|~\w-]+$/],
  [":scheme", /^[a-z][a-z\d+.-]*$/i],
  [":path", /^(?:\*|\/[!-~\x80-\xff]*)$/],
  ["te", /^trailers$/i],
  ["content-length", /^\d{1,15}$/],
]);
const grpcType = /^application\/grpc(?:$|[+;])/;
/** How much of a client's field name is quoted in a reason. */
const quotedLengthMax = 40;

const validityOf = (name: string, value: string): Field["validity"] => {
  if (!validName.test(name) || invalidValue.test(value) || name === "connection") return "invalid";
  return forbiddenInHttp.has(name) || valuesInHttp.get(name)?.test(value) === false ? "only in gRPC" : "valid";
};

export const fieldOf = (name: string, value: string): Field => ({
  name,
  value,
  bytes: name.length + value.length + 32,
  validity: validityOf(name, value),
});

export const isGrpc = (headers: RequestHeaders): boolean =>
  headers[":method"] === "POST" && grpcType.test(headers["content-type"] ?? "");

/** The length of the body, or NaN. In gRPC, the field is metadata that a proxy may have copied from another request. */
export const contentLengthOf = (headers: RequestHeaders): number =>
  headers["content-length"] === undefined || isGrpc(headers) ? Number.NaN : Number(headers["content-length"]);

const isPseudo = ({ name }: Field): boolean => name.startsWith(":");

const hasTarget = (headers: RequestHeaders): boolean =>
  headers[":method"] === "CONNECT"
    ? Boolean(headers[":authority"]) && headers[":scheme"] === undefined && headers[":path"] === undefined
    : Boolean(headers[":method"] && headers[":scheme"] && headers[":path"]) &&
      (headers[":path"] !== "*" || headers[":method"] === "OPTIONS");

/** Never quotes the value, which may be a token. */
const faultOf = ({ name }: Field): string =>
  `its header field ${JSON.stringify(name.slice(0, quotedLengthMax))} is not valid in HTTP/2`;

/** V8 keeps an object without any prototype as a dictionary, which takes more memory. */
const nothing: object = Object.create(null);

/** Returns the reason instead if the request is malformed. */
export const requestHeadersOf = (fields: readonly Field[]): RequestHeaders | string => {
  const headers: { [name: string]: string | undefined } = Object.create(nothing);
  let hasRegular = false;
  let onlyInGrpc: Field | undefined;
  for (const field of fields) {
    const { name, value, validity } = field;
    const isRepeated = headers[name] !== undefined;
    if (validity === "invalid" || (isPseudo(field) && (hasRegular || isRepeated))) return faultOf(field);
    if (validity === "only in gRPC" || (isRepeated && name === "content-length")) onlyInGrpc = field;
    hasRegular = !isPseudo(field);
    if (!isRepeated) headers[name] = value;
  }
  if ((onlyInGrpc === undefined && hasTarget(headers)) || isGrpc(headers)) return headers;
  return onlyInGrpc === undefined ? "its method, scheme and path are incomplete or don't match" : faultOf(onlyInGrpc);
};

export const areTrailers = (fields: readonly Field[]): boolean =>
  fields.every((field) => field.validity === "valid" && !isPseudo(field));
