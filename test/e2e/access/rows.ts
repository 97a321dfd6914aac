// Every operation, what it needs, and its form in each protocol. The needs are written here by hand, not taken from the store.
import type { Encodable } from "../../../src/service/server/frontends/etcd/schema/message-types.ts";
import type { MethodName, methods } from "../../../src/service/server/frontends/etcd/schema/methods.ts";
import type { AccessChange, AccessQuestion } from "../../../src/service/store/auth/access-types.ts";
import type { OperatorRequest } from "../../../src/service/wire/client-protocol.ts";

type Area = "app" | "secret";

/** Only a replica has the need `replica`. */
export type Need = `${"read" | "write"} ${Area}` | "user" | "operator" | "root" | "password" | "replica";

export type NativeRequest =
  | { readonly command: object }
  | { readonly query: object; readonly consistency?: "serializable"; readonly follows?: true }
  | { readonly message: object };

export type EtcdRequest = { [Name in MethodName]: readonly [Name, Encodable<(typeof methods)[Name][2]>] }[MethodName];

export interface Row {
  readonly name: string;
  readonly needs: readonly Need[];
  readonly native?: NativeRequest;
  readonly http?: readonly [method: string, path: string, headers?: Record<string, string>];
  readonly etcd?: EtcdRequest;
}

/** Each of these leases has a key in its area. */
export const leaseIn = { app: 0xa, secret: 0xb } as const;
export const secret = "the secret value";
const someHash = `scrypt$${"a".repeat(22)}$${"a".repeat(43)}`;

const bytes = (text: string): Buffer => Buffer.from(text);
const dialect = "etcd";

/** An operation that may appear in a transaction. */
interface Operation {
  readonly name: string;
  readonly needs: readonly Need[];
  readonly native: object;
  readonly etcd: Encodable<"RequestOp">;
}

const rangeOf = (name: string, needs: readonly Need[], key: string, end: string, more: object = {}): Operation => ({
  name,
  needs,
  native: { kind: "range", key, end, ...more },
  etcd: { request_range: { key: bytes(key), range_end: bytes(end), ...more } },
});

const putOf = (name: string, needs: readonly Need[], key: string, native: object = {}, etcd = native): Operation => ({
  name,
  needs,
  native: { kind: "put", key, value: "", ...native },
  etcd: { request_put: { key: bytes(key), ...etcd } },
});

const deleteOf = (name: string, needs: readonly Need[], key: string, end: string, previous = false): Operation => ({
  name,
  needs,
  native: { kind: "delete", key, end, previous },
  etcd: { request_delete_range: { key: bytes(key), range_end: bytes(end), prev_kv: previous } },
});

const operationsIn = (area: Area): readonly Operation[] => {
  const [key, read, write] = [`${area}/key`, `read ${area}`, `write ${area}`] as const;
  return [
    rangeOf(`get ${area}`, [read], key, ""),
    rangeOf(`list ${area}`, [read], `${area}/`, `${area}0`),
    rangeOf(`get ${area} at an old revision`, [read], key, "", { revision: 2 }),
    putOf(`put ${area}`, [write], key),
    putOf(`put ${area} with previous`, [read, write], key, { previous: true }, { prev_kv: true }),
    putOf(`put ${area}, keeping the value`, [read, write], key, { ignoreValue: true }, { ignore_value: true }),
    putOf(`put app with the lease of ${area}`, ["write app", write], "app/key", { lease: leaseIn[area] }),
    deleteOf(`delete ${area}`, [write], key, ""),
    deleteOf(`delete ${area} with previous`, [read, write], key, "", true),
    {
      name: `compare ${area}`,
      needs: [read],
      native: {
        kind: "transaction",
        compare: [{ key, target: "version", relation: "=", value: 0 }],
        success: [],
        failure: [],
      },
      etcd: { request_txn: { compare: [{ key: bytes(key), version: 0 }] } },
    },
  ];
};

const operations: readonly Operation[] = [
  ...operationsIn("app"),
  ...operationsIn("secret"),
  rangeOf("list from app on", ["read app", "read secret"], "app/", "\0"),
  deleteOf("delete from app into secret", ["write app", "write secret"], "app/", "secret/l"),
];

const inBranch = (branch: "success" | "failure", { name, needs, native, etcd }: Operation): Operation => ({
  name: `${name}, in ${branch}`,
  needs,
  native: { kind: "transaction", compare: [], success: [], failure: [], [branch]: [native] },
  etcd: { request_txn: { [branch]: [etcd] } },
});

const etcdRequestOf = ({
  request_range,
  request_put,
  request_delete_range,
  request_txn,
}: Operation["etcd"]): EtcdRequest => {
  if (request_range) return ["Range", request_range];
  if (request_put) return ["Put", request_put];
  return request_txn ? ["Txn", request_txn] : ["DeleteRange", request_delete_range!];
};

/** Each operation alone, in the branch that is taken, and nested in the one that is not. */
const operationRows: readonly Row[] = operations
  .flatMap((one) => [one, inBranch("success", one), inBranch("failure", inBranch("success", one))])
  .map(({ name, needs, native, etcd }) => ({
    name,
    needs,
    native: { command: name.includes("keeping") ? { dialect, ...native } : native },
    etcd: etcdRequestOf(etcd),
  }));

const readRows = (area: Area): readonly Row[] => {
  const [key, needs] = [`${area}/key`, [`read ${area}`] as const];
  const [keys, range] = [{ key: `${area}/`, end: `${area}0` }, { key: bytes(key) }];
  const changes = { kind: "changes", keys, after: 1, previous: true };
  const lease = leaseIn[area];
  return [
    {
      name: `query ${area}`,
      needs,
      native: { query: { key } },
      http: ["GET", `/kv/${key}`],
      etcd: ["RangeStream", range],
    },
    { name: `query ${area} by prefix`, needs, native: { query: keys }, http: ["GET", `/kv/${area}/?prefix`] },
    {
      name: `query ${area}, serializable`,
      needs,
      native: { query: { key }, consistency: "serializable" },
      http: ["GET", `/kv/${key}?serializable&raw`],
      etcd: ["Range", { ...range, serializable: true }],
    },
    { name: `count ${area}`, needs, native: { query: { ...keys, countOnly: true } }, http: ["HEAD", `/kv/${key}`] },
    { name: `poll ${area}`, needs, native: { query: changes } },
    {
      name: `watch ${area}`,
      needs,
      native: { query: changes, follows: true },
      etcd: ["Watch", { create_request: range }],
    },
    {
      name: `keys of the lease of ${area}`,
      needs,
      native: { query: { kind: "lease", lease } },
      etcd: ["LeaseTimeToLive", { ID: lease, keys: true }],
    },
    { name: `leader in ${area}`, needs, etcd: ["Leader", { name: bytes(`${area}/vote`) }] },
    { name: `observe ${area}`, needs, etcd: ["Observe", { name: bytes(`${area}/vote`) }] },
  ];
};

const writeRows = (area: Area): readonly Row[] => {
  const [write, both] = [[`write ${area}`] as const, [`read ${area}`, `write ${area}`] as const];
  const [path, lease, name] = [`/kv/${area}/key`, leaseIn[area], bytes(`${area}/vote`)];
  const leader = { name, key: bytes(`${area}/vote/${lease.toString(16)}`), rev: 2, lease };
  return [
    { name: `PUT ${area}`, needs: write, http: ["PUT", path] },
    { name: `DELETE ${area}`, needs: write, http: ["DELETE", path] },
    { name: `PUT ${area} if it exists`, needs: both, http: ["PUT", path, { "if-match": "*" }] },
    {
      name: `renew ${area}`,
      needs: write,
      native: { command: { kind: "renew", lease } },
      etcd: ["LeaseKeepAlive", { ID: lease }],
    },
    {
      name: `revoke ${area}`,
      needs: write,
      native: { command: { kind: "revoke", lease } },
      etcd: ["LeaseRevoke", { ID: lease }],
    },
    { name: `lock ${area}`, needs: both, etcd: ["Lock", { name, lease }] },
    { name: `unlock ${area}`, needs: write, etcd: ["Unlock", { key: leader.key }] },
    { name: `campaign in ${area}`, needs: both, etcd: ["Campaign", { name, lease }] },
    { name: `proclaim in ${area}`, needs: both, etcd: ["Proclaim", { leader }] },
    { name: `resign in ${area}`, needs: both, etcd: ["Resign", { leader }] },
  ];
};

const userRows: readonly Row[] = [
  {
    name: "grant",
    needs: ["user"],
    native: { command: { kind: "grant", ttlMs: 600_000 } },
    etcd: ["LeaseGrant", { TTL: 600 }],
  },
  {
    name: "time to live without keys",
    needs: ["user"],
    native: { query: { dialect, kind: "lease", lease: leaseIn.secret, withKeys: false } },
    etcd: ["LeaseTimeToLive", { ID: leaseIn.secret }],
  },
  {
    name: "list leases",
    needs: ["read app", "read secret"],
    native: { query: { kind: "leases" } },
    etcd: ["LeaseLeases", {}],
  },
  { name: "list members", needs: ["user"], etcd: ["MemberList", {}] },
  { name: "status of a member", needs: ["user"], etcd: ["Status", {}] },
  { name: "list alarms", needs: ["user"], etcd: ["Alarm", {}] },
  { name: "log in", needs: [], etcd: ["Authenticate", { name: "nobody", password: "wrong" }] },
  { name: "an unknown command", needs: ["root"], native: { command: { kind: "other", key: "app/key" } } },
];

/** They name a replica that does not exist, so the cluster stays as it is. */
const operatorRequests: { readonly [Kind in OperatorRequest["kind"]]: object } = {
  status: {},
  transfer: { to: 9 },
  "change members": { voters: [9], learners: [], removed: [] },
  address: { member: 9, address: null },
  restore: { restore: { after: 0, floor: 1 } },
  enable: { feature: "coordination" },
};

const operatorRows: readonly Row[] = [
  ...Object.entries(operatorRequests).map(
    ([kind, fields]): Row => ({
      name: kind,
      needs: kind === "status" ? [] : ["operator"],
      native: { message: { kind, id: 1, acceptsUnknown: true, ...fields } },
    }),
  ),
  ...(
    [
      { name: "compact", native: { command: { kind: "compact", revision: 2 } }, etcd: ["Compact", { revision: 2 }] },
      { name: "hash", native: { query: { dialect, kind: "hash", revision: 0 } }, etcd: ["HashKV", {}] },
      {
        name: "snapshot",
        native: { message: { kind: "save snapshot", consistency: "linearizable" } },
        etcd: ["Snapshot", {}],
      },
      { name: "snapshot, serializable", native: { message: { kind: "save snapshot", consistency: "serializable" } } },
      { name: "disarm an alarm", etcd: ["Alarm", { action: 2, alarm: 1 }] },
      ...(
        [
          "MemberAdd",
          "MemberRemove",
          "MemberUpdate",
          "MemberPromote",
          "Defragment",
          "Hash",
          "MoveLeader",
          "Downgrade",
        ] as const
      ).map((name) => ({ name, etcd: [name, {}] as const })),
    ] as const
  ).map((row): Row => ({ ...row, needs: ["operator"] })),
];

const [user, role, key, end] = ["victim", "spare", "k", ""];

const changes: { readonly [Change in AccessChange as Change["kind"]]: readonly [Omit<Change, "kind">, EtcdRequest?] } =
  {
    enable: [{}, ["AuthEnable", {}]],
    disable: [{}, ["AuthDisable", {}]],
    "add user": [{ user: "new", password: null }, ["UserAdd", { name: "new", password: "new" }]],
    "delete user": [{ user }, ["UserDelete", { name: user }]],
    "set password": [{ user, password: someHash }, ["UserChangePassword", { name: user, password: "new" }]],
    "grant role": [{ user, role: "root" }, ["UserGrantRole", { user, role: "root" }]],
    "revoke role": [{ user, role }, ["UserRevokeRole", { name: user, role }]],
    "add role": [{ role: "new" }, ["RoleAdd", { name: "new" }]],
    "delete role": [{ role }, ["RoleDelete", { role }]],
    "grant permission": [
      { role, key, end, allows: "write" },
      ["RoleGrantPermission", { name: role, perm: { key: bytes(key) } }],
    ],
    "revoke permission": [{ role, key, end }, ["RoleRevokePermission", { role, key: bytes(key) }]],
    "revoke certificate": [{ serial: "A1" }],
    "reinstate certificate": [{ serial: "A1" }],
    "keep token": [{ digest: "d".repeat(43) }],
    "renew token": [{ digest: "e".repeat(43) }],
  };

const questions: {
  readonly [Question in AccessQuestion as Question["kind"]]: readonly [
    Omit<Question, "kind">,
    readonly Need[],
    EtcdRequest?,
  ];
} = {
  status: [{}, [], ["AuthStatus", {}]],
  users: [{}, ["root"], ["UserList", {}]],
  user: [{ user }, ["root"], ["UserGet", { name: user }]],
  roles: [{}, ["root"], ["RoleList", {}]],
  role: [{ role }, ["root"], ["RoleGet", { role }]],
  "revoked certificates": [{}, ["root"]],
  may: [{ act: "operate" }, ["operator"]],
  password: [{ user: "writer" }, ["replica"]],
  token: [{ digest: "d".repeat(43) }, ["replica"]],
};

const accessRows: readonly Row[] = [
  ...Object.entries(changes).map(
    ([kind, [fields, etcd]]): Row => ({
      name: kind === "enable" ? "enable access control" : kind,
      // The renewed token was never issued, so no client may renew it.
      needs: [kind === "keep token" ? "password" : kind === "renew token" ? "replica" : "root"],
      native: { command: { kind: "access", change: { kind, ...fields } } },
      ...(etcd && { etcd }),
    }),
  ),
  ...Object.entries(questions).map(
    ([kind, [fields, needs, etcd]]): Row => ({
      name: `ask for ${kind}`,
      needs,
      native: { query: { kind: "access", question: { kind, ...fields } } },
      ...(etcd && { etcd }),
    }),
  ),
];

export const rows: readonly Row[] = [
  ...operationRows,
  ...(["app", "secret"] as const).flatMap((area) => [...readRows(area), ...writeRows(area)]),
  ...userRows,
  ...operatorRows,
  ...accessRows,
];
