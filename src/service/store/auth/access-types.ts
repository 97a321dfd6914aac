import type { AccessRefusal } from "../../replication/access-control.ts";
import type { Bytes } from "../kv/bytes.ts";

/** The user that must exist while access control is enabled, and the built-in role that may do everything. */
export const root = "root";

/** The built-in role for members, snapshots and compaction. The prefix keeps it apart from roles that came from etcd. */
export const operatorRole = "quorate.operator";

/** A right on one key, or on a range in the notation of `Keys`. */
export interface Permission {
  readonly key: Bytes;
  readonly end: Bytes;
  readonly allows: "read" | "write" | "readwrite";
}

/** A salted hash in the format of `wire/passwords.ts`. No password ever reaches the store. */
export type PasswordHash = string;

export type AccessChange =
  | { readonly kind: "enable" }
  | { readonly kind: "disable" }
  /** A user without a password is identified only by certificates. */
  | { readonly kind: "add user"; readonly user: string; readonly password: PasswordHash | null }
  | { readonly kind: "delete user"; readonly user: string }
  | { readonly kind: "set password"; readonly user: string; readonly password: PasswordHash | null }
  | { readonly kind: "grant role"; readonly user: string; readonly role: string }
  | { readonly kind: "revoke role"; readonly user: string; readonly role: string }
  | { readonly kind: "add role"; readonly role: string }
  | { readonly kind: "delete role"; readonly role: string }
  | ({ readonly kind: "grant permission"; readonly role: string } & Permission)
  | { readonly kind: "revoke permission"; readonly role: string; readonly key: Bytes; readonly end: Bytes }
  | { readonly kind: "revoke certificate"; readonly serial: string }
  | { readonly kind: "reinstate certificate"; readonly serial: string }
  /** Issues a token for the sender, who has shown its password. The store keeps only the token's digest. */
  | { readonly kind: "keep token"; readonly digest: string }
  /**
   * Renews a token. The sender has shown only the token, perhaps to a replica that lags. So the renewal is refused if
   * the token has ended by the time it is applied.
   */
  | { readonly kind: "renew token"; readonly digest: string };

export type AccessQuestion =
  | { readonly kind: "status" }
  | { readonly kind: "users" }
  | { readonly kind: "user"; readonly user: string }
  | { readonly kind: "roles" }
  | { readonly kind: "role"; readonly role: string }
  | { readonly kind: "revoked certificates" }
  /** For requests that don't reach the store: is the sender a user, an operator, or does it have the role root? */
  | { readonly kind: "may"; readonly act: "connect" | "operate" | "manage" }
  /** Only a replica may ask for a `password` or a `token`. */
  | { readonly kind: "password"; readonly user: string }
  | { readonly kind: "token"; readonly digest: string };

export interface AccessCommand {
  readonly kind: "access";
  readonly change: AccessChange;
}

export interface AccessQuery {
  readonly kind: "access";
  readonly question: AccessQuestion;
}

/** Why a change or a question is refused, although its sender has the right to it. */
export type ManagementRefusal =
  /** Every change is also refused as malformed before the first epoch. */
  | "malformed"
  | "empty user name"
  | "empty role name"
  | "user exists"
  | "role exists"
  | "no such user"
  | "no such role"
  | "role not granted"
  | "permission not granted"
  | "certificate not revoked"
  | "invalid range"
  | "no root user"
  | "no root role"
  /** While access control is enabled, the user root keeps the role root. */
  | "root is needed"
  | "not enabled"
  /** Without TLS any process could pose as a replica. */
  | "needs tls"
  | "too many rules";

export interface AccessRefused {
  readonly kind: "refused";
  readonly why: AccessRefusal | ManagementRefusal;
  readonly revision: number;
}

/** A user who has shown a password. `passwordId` distinguishes that password from any that the user sets later. */
export interface Login {
  readonly user: string;
  readonly passwordId: string;
}

/** The answers to the questions. */
export interface AccessFacts {
  /** As in etcd, `version` grows with every change, except `enable` and changes of tokens. */
  readonly status: { readonly isEnabled: boolean; readonly version: number; readonly hasHashCosts?: true };
  readonly users: { readonly users: readonly string[] };
  readonly user: { readonly roles: readonly string[]; readonly hasPassword: boolean };
  readonly roles: { readonly roles: readonly string[] };
  readonly role: { readonly permissions: readonly Permission[] };
  readonly "revoked certificates": { readonly serials: readonly string[] };
  readonly may: { readonly isPermitted: true };
  readonly password: { readonly isEnabled: boolean; readonly password: PasswordHash | null };
  readonly token: { readonly isEnabled: boolean; readonly token: (Login & { readonly remainingMs: number }) | null };
}

/** The answer to a change has no facts. */
export type AccessAnswer<Facts = Record<never, never>> =
  ({ readonly kind: "access"; readonly revision: number } & Facts) | AccessRefused;

export type AccessResult<Question extends AccessQuestion = AccessQuestion> = AccessAnswer<
  AccessFacts[Question["kind"]]
>;

export const accessLimits = {
  nameLengthMax: 256,
  /** Users, roles and revoked certificates together. A snapshot carries them in one chunk. */
  rulesBytesMax: 4_194_304,
  /** The limits on tokens. Beyond either of them, a new token replaces the token that expires first. */
  tokensMax: 10_000,
  tokensPerUserMax: 2_000,
  /** In service time. A token that is used in the second half of its life is renewed. */
  tokenTtlMs: 600_000,
} as const;
