import { fieldsOf, kindsOf, type Shape } from "../../../model/index.ts";
import { isBytes } from "../kv/bytes.ts";
import {
  type AccessChange,
  type AccessCommand,
  type AccessQuery,
  type AccessQuestion,
  accessLimits,
} from "./access-types.ts";

const matching =
  (pattern: RegExp): Shape =>
  (value) =>
    typeof value === "string" && pattern.test(value);

const name: Shape = (value) => typeof value === "string" && value.length <= accessLimits.nameLengthMax;
/**
 * A password hash. The bounds on its cost keep a password check within 128 MiB, and leave room to raise the cost
 * without a new feature.
 */
const hash = matching(/^scrypt\$[\w-]{22}\$[\w-]{43}(\$ln=1[4-7],r=8,p=[1-9])?$/);
const password: Shape = (value) => value === null || hash(value);
/** A certificate's serial number, as `serialOf` writes it. */
const serial = matching(/^-?(0|[1-9A-F][0-9A-F]{0,63})$/);
const digest = matching(/^[\w-]{43}$/);

export const isAccessCommand = fieldsOf<AccessCommand>({
  kind: matching(/^access$/),
  change: kindsOf<AccessChange>({
    enable: {},
    disable: {},
    "add user": { user: name, password },
    "delete user": { user: name },
    "set password": { user: name, password },
    "grant role": { user: name, role: name },
    "revoke role": { user: name, role: name },
    "add role": { role: name },
    "delete role": { role: name },
    "grant permission": { role: name, key: isBytes, end: isBytes, allows: matching(/^(read|write|readwrite)$/) },
    "revoke permission": { role: name, key: isBytes, end: isBytes },
    "revoke certificate": { serial },
    "reinstate certificate": { serial },
    "keep token": { digest },
    "renew token": { digest },
  }),
}) as (value: unknown) => value is AccessCommand;

/** Whether a change stores a hash that records its cost. */
export const needsHashCosts = (change: AccessChange): boolean =>
  (change.kind === "add user" || change.kind === "set password") && change.password?.includes("=") === true;

export const isAccessQuery = fieldsOf<AccessQuery>({
  kind: matching(/^access$/),
  question: kindsOf<AccessQuestion>({
    status: {},
    users: {},
    user: { user: name },
    roles: {},
    role: { role: name },
    "revoked certificates": {},
    may: { act: matching(/^(connect|operate|manage)$/) },
    password: { user: (value) => typeof value === "string" },
    token: { digest },
  }),
}) as (value: unknown) => value is AccessQuery;
