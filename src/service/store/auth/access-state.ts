import { hashPlain53 } from "../../../model/index.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { Login, PasswordHash, Permission } from "./access-types.ts";
import { type SortedMap, valueAt, withValue } from "./sorted-map.ts";

/** An immutable map with the sums of its rows' hashes and sizes. */
export interface Rows<Row> {
  readonly byName: SortedMap<string, Row>;
  readonly hash: number;
  readonly bytes: number;
}

export interface User {
  readonly password: PasswordHash | null;
  /** Sorted. */
  readonly roles: readonly string[];
}

export interface Token extends Login {
  /** In service time. */
  readonly expiryMs: number;
  /**
   * A serial number that grows with each issue or renewal of a token, so tokens expire in the order of their numbers.
   */
  readonly number: number;
}

export interface Tokens {
  readonly lastNumber: number;
  readonly byDigest: Rows<Token>;
  /**
   * The digest of each token, by its number. This index and `byUser` are derived from `byDigest`, so they are not
   * hashed.
   */
  readonly byNumber: SortedMap<number, string>;
  /** The numbers of each user's tokens. */
  readonly byUser: SortedMap<string, SortedMap<number, true>>;
}

/** Everything that decides about rights. */
export interface Rules {
  readonly isEnabled: boolean;
  readonly version: number;
  readonly users: Rows<User>;
  /** The permissions of each role, sorted by key. */
  readonly roles: Rows<readonly Permission[]>;
  /** The revoked certificates, by serial number. */
  readonly revoked: Rows<true>;
}

/** The replicated state of access control. It is immutable, so views and snapshots share it. */
export interface Access {
  readonly rules: Rules;
  readonly tokens: Tokens;
}

const noRows = (): Rows<never> => ({ byName: null, hash: 0, bytes: 0 });

/** The state of access control before its first change. */
export const noAccess: Access = {
  rules: { isEnabled: false, version: 1, users: noRows(), roles: noRows(), revoked: noRows() },
  tokens: { lastNumber: 0, byDigest: noRows(), byNumber: null, byUser: null },
};

/** The modulus of row hashes. The sum of two numbers below it is still an exact integer. */
const hashes = 0x10_0000_0000_0000;

export const rowOf = <Row>({ byName }: Rows<Row>, name: string): Row | undefined => valueAt(byName, name);

/** Sets rows, or with null removes them. */
export const withRows = <Row>(rows: Rows<Row>, changes: Iterable<readonly [string, Row | null]>): Rows<Row> => {
  let { byName, hash, bytes } = rows;
  const count = (name: string, row: Row, sign: 1 | -1): void => {
    const own = hashPlain53([name, row]) % hashes;
    hash = (hash + (sign === 1 ? own : hashes - own)) % hashes;
    bytes += sign * plainBytes([name, row]);
  };
  for (const [name, row] of changes) {
    const before = valueAt(byName, name);
    if (before !== undefined) count(name, before, -1);
    if (row !== null) count(name, row, 1);
    byName = withValue(byName, name, row);
  }
  return { byName, hash, bytes };
};

export const rulesBytes = ({ users, roles, revoked }: Rules): number => users.bytes + roles.bytes + revoked.bytes;

/** The hash of the state of access control. Takes constant time. */
export const accessHash = ({ rules: { isEnabled, version, users, roles, revoked }, tokens }: Access): number =>
  hashPlain53([isEnabled, version, users.hash, roles.hash, revoked.hash, tokens.byDigest.hash, tokens.lastNumber]);
