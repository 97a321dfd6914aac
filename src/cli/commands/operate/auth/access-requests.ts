import { accessRefusalTexts } from "../../../../service/client/connection/refusal-text.ts";
import { ServiceConnection } from "../../../../service/client/index.ts";
import {
  type AccessAnswer,
  type AccessChange,
  type AccessCommand,
  type AccessQuery,
  type AccessQuestion,
  type AccessRefused,
  type AccessResult,
  accessLimits,
  operatorRole,
} from "../../../../service/store/auth/access-types.ts";
import { readClusterFile } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { clusterFileOf } from "../../../options/cluster-flags.ts";
import { loginOf } from "../../../options/passwords.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import type { KeyValueFlags } from "../../store/with-client.ts";

const refusalTexts: { readonly [Why in AccessRefused["why"]]: string } = {
  ...accessRefusalTexts,
  malformed: `the request is malformed: the name of a user or role has at most ${accessLimits.nameLengthMax} characters`,
  "empty user name": "the name of the user is empty",
  "empty role name": "the name of the role is empty",
  "user exists": "the user exists already",
  "role exists": "the role exists already",
  "no such user": "there is no such user: see `quorate auth user list`",
  "no such role": `there is no such role: see \`quorate auth role list\`. The roles root and ${operatorRole} are built in`,
  "role not granted": "the user does not have this role",
  "permission not granted": "the role has no permission for exactly these keys: see `quorate auth role get`",
  "certificate not revoked": "the certificate is not revoked: see `quorate auth cert list`",
  "invalid range": "the range has no keys: KEY must not be empty, and --end must be above it",
  "no root user": "there is no user root: add it with `quorate auth user add root`, then grant it the role root",
  "no root role": "the user root lacks the role root: run `quorate auth user grant root root`",
  "root is needed": "while access control is enabled, the user root must exist and have the role root",
  "not enabled": "access control is not enabled",
  "needs tls": "access control needs a cluster with TLS, or any process could pose as a replica: see `quorate certs`",
  "too many rules": "users, roles and revoked certificates may take at most 4 MiB: delete some",
};

type Connection = ServiceConnection<AccessCommand, AccessAnswer, AccessQuery, AccessResult>;

const connectionOf = async (flags: KeyValueFlags): Promise<Connection> => {
  const cluster = readClusterFile(clusterFileOf(flags));
  if (cluster.consensus === "pbft") throw usage("a cluster on PBFT has no users and roles");
  return ServiceConnection.open({ cluster, timeoutMs: (flags.timeout ?? 10) * 1_000, ...(await loginOf(flags)) });
};

const accepted = <Reply extends AccessAnswer>(reply: Reply): Reply & { readonly kind: "access" } => {
  if (reply?.kind === "access") return reply as Reply & { readonly kind: "access" };
  const text = reply?.kind === "refused" ? refusalTexts[reply.why] : undefined;
  throw usage(text ?? "this cluster runs a custom state machine: only the key-value store has users and roles");
};

/** Makes a change and reports it. If `what` is a function, it is called after the user has logged in. */
export const change = async (
  flags: KeyValueFlags,
  what: AccessChange | ((connection: Connection) => Promise<AccessChange>),
  done: string,
): Promise<number> => {
  await using connection = await connectionOf(flags);
  // Check first that the service has access control. A custom state machine could mistake the change for one of its
  // commands.
  accepted(await connection.query({ kind: "access", question: { kind: "status" } }));
  accepted(
    await connection.execute({ kind: "access", change: typeof what === "function" ? await what(connection) : what }),
  );
  if (flags.json === true) printJson({ done: true });
  else print(done);
  return 0;
};

type Shown = readonly [json: object, lines: readonly string[]];

/**
 * Sends an access query, and prints the answer as JSON or as lines. If the store answers "no such role" and `builtIn`
 * is given, prints `builtIn` instead.
 */
export const show = async <Question extends AccessQuestion>(
  flags: KeyValueFlags,
  question: Question,
  format: (facts: AccessResult<Question> & { readonly kind: "access" }) => Shown,
  builtIn?: Shown,
): Promise<number> => {
  await using connection = await connectionOf(flags);
  const reply = await connection.query({ kind: "access", question });
  const isMissing = reply?.kind === "refused" && reply.why === "no such role";
  const [json, lines] = isMissing && builtIn ? builtIn : format(accepted(reply as AccessResult<Question>));
  if (flags.json === true) printJson(json);
  else for (const line of lines) print(line);
  return 0;
};
