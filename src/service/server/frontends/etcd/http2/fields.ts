// The fields of a request, and what makes them malformed (RFC 9113, sections 8.2 and 8.3).

export interface Field {
  readonly name: string;
  readonly value: string;
  /** Its size as RFC 7541 counts it, in section 4.1. */
  readonly bytes: number;
  /** Kept with the field, so that an entry of a table is checked only once. */
  readonly isValid: boolean;
}

/** By name. It inherits nothing, and repeated fields are joined. */
export type RequestHeaders = { readonly [name: string]: string | undefined };

const validName = /^(?:[!#$%&'*+.^_`|~\da-z-]+|:(?:method|scheme|authority|path))$/;
const invalidValue = /[\0\n\r]|^[ \t]|[ \t]$/;
const ofConnection = new Set(["connection", "proxy-connection", "keep-alive", "transfer-encoding", "upgrade"]);
/** The authority is not checked, because etcdctl 3.4 sends a whole URL in its place. */
const validValues = new Map([
  [":method", /^[!#$%&'*+.^`|~\w-]+$/],
  [":scheme", /^[a-z][a-z\d+.-]*$/i],
  [":path", /^(?:\*|\/[!-~\x80-\xff]*)$/],
  ["te", /^trailers$/i],
  ["content-length", /^\d{1,15}$/],
]);

export const fieldOf = (name: string, value: string): Field => ({
  name,
  value,
  bytes: name.length + value.length + 32,
  isValid:
    validName.test(name) &&
    !invalidValue.test(value) &&
    !ofConnection.has(name) &&
    (validValues.get(name)?.test(value) ?? true),
});

const isPseudo = ({ name }: Field): boolean => name.startsWith(":");

const hasTarget = (headers: RequestHeaders): boolean =>
  headers[":method"] === "CONNECT"
    ? Boolean(headers[":authority"]) && headers[":scheme"] === undefined && headers[":path"] === undefined
    : Boolean(headers[":method"] && headers[":scheme"] && headers[":path"]) &&
      (headers[":path"] !== "*" || headers[":method"] === "OPTIONS");

/** V8 keeps an object without any prototype as a dictionary, which takes more memory. */
const nothing: object = Object.create(null);

/** Null if the request is malformed. */
export const requestHeadersOf = (fields: readonly Field[]): RequestHeaders | null => {
  const headers: { [name: string]: string | undefined } = Object.create(nothing);
  let hasRegular = false;
  for (const field of fields) {
    const { name, value, isValid } = field;
    const earlier = headers[name];
    if (!isValid || (isPseudo(field) && hasRegular)) return null;
    if (earlier !== undefined && (isPseudo(field) || name === "content-length")) return null;
    hasRegular = !isPseudo(field);
    headers[name] = earlier === undefined ? value : `${earlier}${name === "cookie" ? ";" : ","} ${value}`;
  }
  return hasTarget(headers) ? headers : null;
};

export const areTrailers = (fields: readonly Field[]): boolean =>
  fields.every((field) => field.isValid && !isPseudo(field));
