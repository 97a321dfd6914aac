import type { AccessChange } from "../../../src/service/store/auth/access-types.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { until } from "../../support/until.ts";
import { Connections, isOffered, type Login, type Protocol, protocols } from "./protocols.ts";
import { leaseIn, type Need, type Row, rows, secret } from "./rows.ts";
import { type Certified, password, SecuredCluster } from "./secured-cluster.ts";

interface Actor {
  readonly name: string;
  readonly certificate: Certified;
  readonly login?: Login;
  readonly has: readonly Need[];
}

const forged = (): string => "forged";

const actorsWith = (token: () => string): readonly Actor[] => [
  {
    name: "root",
    certificate: "root",
    has: ["user", "operator", "root", "read app", "write app", "read secret", "write secret"],
  },
  { name: "operator", certificate: "operator", has: ["user", "operator"] },
  // The password replaces the name of the certificate, and its rights.
  {
    name: "writer",
    certificate: "root",
    login: { user: "writer", password, token },
    has: ["user", "password", "read app", "write app"],
  },
  { name: "reader", certificate: "reader", has: ["user", "read app"] },
  { name: "blind writer", certificate: "blind", has: ["user", "write app"] },
  { name: "user without roles", certificate: "idle", has: ["user"] },
  { name: "certificate without a user", certificate: "stranger", has: [] },
  { name: "revoked certificate", certificate: "thief", has: [] },
  {
    name: "revoked certificate with a password",
    certificate: "thief",
    login: { user: "writer", password, token },
    has: [],
  },
  {
    name: "wrong password",
    certificate: "root",
    login: { user: "writer", password: "wrong", token: forged },
    has: [],
  },
];

/** Undoes whatever a row may have changed about users and roles. Some of these changes are refused. */
const initialRules: readonly AccessChange[] = [
  { kind: "enable" },
  ...["new", "victim"].map((user) => ({ kind: "delete user", user }) as const),
  ...["new", "spare"].map((role) => ({ kind: "delete role", role }) as const),
  { kind: "add role", role: "spare" },
  { kind: "grant permission", role: "spare", key: "k", end: "", allows: "read" },
  { kind: "add user", user: "victim", password: null },
  { kind: "grant role", user: "victim", role: "spare" },
  { kind: "revoke certificate", serial: "A1" },
];

const resetKeys = async ({ root }: SecuredCluster): Promise<void> => {
  const success = [];
  for (const [area, lease] of Object.entries(leaseIn)) {
    await root.execute({ dialect: "etcd", kind: "grant", lease, ttlMs: 3_600_000 });
    const value = area === "secret" ? secret : "public";
    success.push(
      { kind: "put", key: `${area}/key`, value },
      { kind: "put", key: `${area}/vote/${lease.toString(16)}`, value, lease },
    );
  }
  await root.execute({ kind: "transaction", compare: [], success, failure: [] });
};

/** The hash covers keys, revisions, leases with their expiry, the compaction, users, roles and tokens. */
const stateOf = async ({ root }: SecuredCluster): Promise<string> => {
  await root.query({ key: "a" });
  // A busy replica leaves the hash out if it can't check the right to it in time.
  const { stateHash, configuration, term } = await until(async () => {
    const { report } = await root.ask({ kind: "status", id: 1 });
    return report.stateHash !== null && report;
  });
  return JSON.stringify([stateHash, configuration, term]);
};

const isAboutRules = ({ native }: Row): boolean => JSON.stringify(native ?? {}).includes('"change"');

const endsTokens = ({ name }: Row): boolean => name === "restore" || name === "disable";

/** A forged token is refused before the method is looked at, but that of a call that needs nothing. */
const isPermitted = ({ needs, etcd }: Row, { has, login }: Actor, protocol: Protocol): boolean => {
  const checksToken = (protocol === "grpc" || protocol === "json") && etcd![0] !== "Authenticate";
  return needs.every((need) => has.includes(need)) && !(checksToken && login?.token === forged);
};

export interface Tally {
  permitted: number;
  refused: number;
  readonly faults: string[];
}

/** Runs the cells that `isChosen` picks by their number, at the leader and at a follower. */
export const runTable = async (isChosen: (cell: number) => boolean): Promise<Tally> => {
  await using cluster = await SecuredCluster.start();
  const members = [await cluster.withRole("leader"), await cluster.withRole("follower")];
  using client = EtcdClient.of(cluster.local.cluster);
  let token: string;
  const reset = async (row: Row | null): Promise<string> => {
    if (row === null || isAboutRules(row))
      for (const change of initialRules) await cluster.root.execute({ kind: "access", change });
    if (row === null || endsTokens(row)) ({ token } = await client.call("Authenticate", { name: "writer", password }));
    await resetKeys(cluster);
    return stateOf(cluster);
  };
  const tally: Tally = { permitted: 0, refused: 0, faults: [] };
  const senders = actorsWith(() => token).flatMap((actor) =>
    members.map((member) => ({
      actor,
      member,
      via: new Connections(cluster, member, actor.certificate, actor.login),
    })),
  );
  const cells = rows.flatMap((row) =>
    senders.flatMap((sender) =>
      protocols.filter((protocol) => isOffered(row, protocol)).map((protocol) => ({ row, protocol, ...sender })),
    ),
  );
  let state = await reset(null);
  for (const { row, protocol, actor, member, via } of cells.filter((_cell, number) => isChosen(number))) {
    const { isRefused, content } = await via.send(row, protocol);
    const fault = (text: string) =>
      tally.faults.push(
        `${row.name} | ${protocol} | ${actor.name} | ${member === members[0] ? "leader" : "follower"}: ${text}: ${content.slice(0, 200)}`,
      );
    const mayPass = isPermitted(row, actor, protocol);
    tally[mayPass ? "permitted" : "refused"]++;
    if (isRefused === mayPass) fault(mayPass ? "refused" : "not refused");
    // An ended token would hide whether the rights are checked.
    if (actor.login?.token !== forged && content.includes("invalid auth token")) fault("the token has ended");
    const maySee = actor.has.includes("read secret") || row.name.startsWith("snapshot");
    if (!(maySee && mayPass) && [secret, btoa(secret), "secret/"].some((text) => content.includes(text)))
      fault("a secret was read");
    if ((await stateOf(cluster)) === state) continue;
    if (!mayPass) fault("the state has changed");
    state = await reset(row);
  }
  for (const { via } of senders) via[Symbol.dispose]();
  return tally;
};
