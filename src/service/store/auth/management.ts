import { type Access, noAccess, type Rows, rowOf, rulesBytes } from "./access-state.ts";
import {
  type AccessChange,
  type AccessFacts,
  type AccessQuestion,
  type AccessRefused,
  accessLimits,
  root,
} from "./access-types.ts";
import { passwordIdOf } from "./principal.ts";
import type { Rights } from "./rights.ts";
import { changedRules, workOfChange } from "./rule-changes.ts";
import { entriesOf } from "./sorted-map.ts";
import { withToken } from "./token-table.ts";

type Why = AccessRefused["why"];

const liveToken = ({ rules, tokens }: Access, digest: string, nowMs: number): AccessFacts["token"]["token"] => {
  const token = rowOf(tokens.byDigest, digest);
  if (token === undefined || token.expiryMs <= nowMs) return null;
  const { user, passwordId, expiryMs } = token;
  const password = rowOf(rules.users, user)?.password ?? null;
  if (password === null || passwordIdOf(password) !== passwordId) return null;
  return { user, passwordId, remainingMs: expiryMs - nowMs };
};

const keepToken = ({ rules, tokens }: Access, digest: string, rights: Rights, nowMs: number): Access | Why => {
  const { refusal, credentials } = rights;
  if (!rules.isEnabled) return "not enabled";
  if (refusal !== null) return refusal;
  // Issue a token only to a sender that has shown a password. A token for a certificate would outlive the certificate's
  // revocation.
  if (credentials.passwordId === "") return "permission denied";
  if ((rowOf(tokens.byDigest, digest) ?? credentials).user !== credentials.user) return "permission denied";
  return { rules, tokens: withToken(tokens, digest, credentials, nowMs) };
};

/** The state after a change, or why it is refused. */
export const changedAccess = (
  access: Access,
  change: AccessChange,
  rights: Rights,
  nowMs: number,
  meter?: { spent: number },
): Access | Why => {
  if (change.kind === "renew token" && liveToken(access, change.digest, nowMs) === null) return "authentication failed";
  if (change.kind === "keep token" || change.kind === "renew token")
    return keepToken(access, change.digest, rights, nowMs);
  const before = access.rules;
  if (before.isEnabled && !rights.isRoot) return rights.refusal ?? "permission denied";
  if (change.kind === "enable" && rights.credentials.origin !== "tls") return "needs tls";
  if (meter !== undefined) meter.spent += workOfChange(before, change);
  const rules = changedRules(before, change);
  if (typeof rules === "string") return rules;
  if (rules === before) return access;
  if (rulesBytes(rules) > accessLimits.rulesBytesMax) return "too many rules";
  return {
    rules: { ...rules, version: before.version + Number(change.kind !== "enable") },
    tokens: rules.isEnabled ? access.tokens : noAccess.tokens,
  };
};

const mayAsk = (question: AccessQuestion, { credentials, roles, isRoot, isOperator }: Rights): boolean => {
  if (question.kind === "may") return { connect: true, operate: isOperator, manage: isRoot }[question.act];
  if (question.kind === "user" && question.user === credentials.user) return true;
  return isRoot || (question.kind === "role" && roles.includes(question.role));
};

/** Why a question is not answered, or null. Like etcd, the store tells every client whether it needs to log in. */
export const questionRefusal = ({ rules }: Access, question: AccessQuestion, rights: Rights): Why | null => {
  if (question.kind === "password" || question.kind === "token")
    return rights.credentials.origin === "replica" ? null : "permission denied";
  if (!rules.isEnabled || question.kind === "status") return null;
  return rights.refusal ?? (mayAsk(question, rights) ? null : "permission denied");
};

const namesIn = ({ byName }: Rows<unknown>): readonly string[] => entriesOf(byName).map(([name]) => name);

export const factsOf = (
  access: Access,
  question: AccessQuestion,
  nowMs: number,
): AccessFacts[keyof AccessFacts] | Why => {
  const { isEnabled, version, users, roles, revoked } = access.rules;
  switch (question.kind) {
    case "status":
      return { isEnabled, version };
    case "users":
      return { users: namesIn(users) };
    case "user": {
      const user = rowOf(users, question.user);
      return user === undefined ? "no such user" : { roles: user.roles, hasPassword: user.password !== null };
    }
    case "roles":
      return { roles: namesIn(roles) };
    case "role": {
      const permissions = rowOf(roles, question.role);
      if (permissions === undefined) return "no such role";
      return { permissions: question.role === root ? [{ key: "", end: "\0", allows: "readwrite" }] : permissions };
    }
    case "revoked certificates":
      return { serials: namesIn(revoked) };
    case "may":
      return { isPermitted: true };
    case "password":
      return { isEnabled, password: rowOf(users, question.user)?.password ?? null };
    case "token":
      return { isEnabled, token: liveToken(access, question.digest, nowMs) };
  }
};
