import { hashPlain53 } from "../../model/index.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { Login, PasswordHash, Permission } from "./access-types.ts";

/** An immutable map with the sums of its rows' hashes and sizes. Changes are rare, so each one copies the map. */
export interface Rows<Row> {
  readonly byName: ReadonlyMap<string, Row>;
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
}

/** Everything that decides about rights. */
export interface Rules {
  readonly isEnabled: boolean;
  readonly version: number;
  readonly users: Rows<User>;
  /** The permissions of each role, sorted by key. */
  readonly roles: Rows<readonly Permission[]>;
  /** By serial number. */
  readonly revoked: Rows<true>;
}

/** The replicated state of access control. It is immutable, so views and snapshots share it. */
export interface Access {
  readonly rules: Rules;
  /** By digest, in order of expiry. */
  readonly tokens: Rows<Token>;
}

const noRows = (): Rows<never> => ({ byName: new Map<string, never>(), hash: 0, bytes: 0 });

/** Stands for the state until its first change. */
export const noAccess: Access = {
  rules: { isEnabled: false, version: 1, users: noRows(), roles: noRows(), revoked: noRows() },
  tokens: noRows(),
};

/** The sum of two numbers below it is exact. */
const hashes = 0x10_0000_0000_0000;

/** Sets rows, or with null removes them. A row that is set moves to the end of the order. */
export const withRows = <Row>(rows: Rows<Row>, changes: Iterable<readonly [string, Row | null]>): Rows<Row> => {
  const byName = new Map(rows.byName);
  let { hash, bytes } = rows;
  const count = (name: string, row: Row, sign: 1 | -1): void => {
    const own = hashPlain53([name, row]) % hashes;
    hash = (hash + (sign === 1 ? own : hashes - own)) % hashes;
    bytes += sign * plainBytes([name, row]);
  };
  for (const [name, row] of changes) {
    const before = byName.get(name);
    if (before !== undefined) count(name, before, -1);
    byName.delete(name);
    if (row === null) continue;
    byName.set(name, row);
    count(name, row, 1);
  }
  return { byName, hash, bytes };
};

export const rulesBytes = ({ users, roles, revoked }: Rules): number => users.bytes + roles.bytes + revoked.bytes;

/** Takes constant time. */
export const accessHash = ({ rules: { isEnabled, version, users, roles, revoked }, tokens }: Access): number =>
  hashPlain53([isEnabled, version, users.hash, roles.hash, revoked.hash, tokens.hash]);
