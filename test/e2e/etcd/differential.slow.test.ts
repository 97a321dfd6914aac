import { expect, it } from "vitest";
import { EtcdClient } from "../../support/etcd-client.ts";
import { freshSeeds } from "../../support/scale.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { compareManagement, comparePasswords, enableAccess } from "./compared-access.ts";
import { compareCalls, compareCompaction } from "./compared-calls.ts";
import { compareWatches } from "./compared-watches.ts";
import { EtcdProcess } from "./etcd-process.ts";
import { RandomRequests } from "./random-requests.ts";
import { ServerPair } from "./server-pair.ts";

const requestsPerRun = 10_000;

/** The methods that must have had each outcome, or the run has compared too little. */
const outcomes = {
  done: ["Put", "Range", "DeleteRange", "Txn", "Compact", "Watch", "LeaseGrant", "LeaseRevoke", "LeaseKeepAlive"],
  "mvcc: required revision has been compacted": ["Range", "Txn", "Compact"],
  "mvcc: required revision is a future revision": ["Range", "Txn"],
  "requested lease not found": ["Put", "Txn", "LeaseRevoke"],
  "key is not provided": ["Put", "Range", "DeleteRange", "Txn"],
  "key not found": ["Put", "Txn"],
  "duplicate key given in txn request": ["Txn"],
  "too many operations in txn request": ["Txn"],
  "lease already exists": ["LeaseGrant"],
  "too large lease TTL": ["LeaseGrant"],
  compacted: ["Watch"],
};

const outcomesWithAccess = {
  done: ["Put", "Txn", "Watch", "RoleGrantPermission", "UserGrantRole", "UserRevokeRole", "RoleDelete", "RoleGet"],
  "permission denied": ["Put", "Range", "DeleteRange", "Txn", "Compact", "Watch", "RoleAdd"],
  "user name is empty": ["Put", "Range", "LeaseGrant"],
  "invalid auth token": ["Put", "Range"],
};

const withServers = async (expected: Record<string, readonly string[]>, use: (pair: ServerPair) => Promise<void>) => {
  await using etcd = await EtcdProcess.start();
  await using local = await LocalReplicas.start({ replicas: 1, open: false, etcd: "plain" });
  using theirs = etcd.connect();
  using ours = EtcdClient.of(local.cluster);
  const pair = new ServerPair(theirs, ours);
  await use(pair);
  const all = Object.entries(expected).flatMap(([text, methods]) => methods.map((method) => `${method}: ${text}`));
  expect(all.filter((outcome) => !pair.outcomes.has(outcome))).toEqual([]);
};

const compareRound = async (pair: ServerPair, requests: RandomRequests, calls: number): Promise<void> => {
  await compareCalls(pair, requests, calls);
  await compareCompaction(pair, requests);
  await compareWatches(pair, requests, () => compareCalls(pair, requests, calls));
};

it.each(freshSeeds(6))("seed %i: 10,000 random requests get etcd's responses", (seed) =>
  withServers(outcomes, async (pair) => {
    const requests = new RandomRequests(seed);
    while (pair.requests < requestsPerRun) await compareRound(pair, requests, 40);
  }),
);

it.each(freshSeeds(10).slice(6))(
  "seed %i: 10,000 random requests of users with changing roles get etcd's responses",
  (seed) =>
    withServers(outcomesWithAccess, async (pair) => {
      const requests = new RandomRequests(seed);
      const sendAs = await enableAccess(pair);
      sendAs("root");
      await comparePasswords(pair);
      while (pair.requests < requestsPerRun) {
        sendAs("root");
        requests.isRestricted = false;
        for (let made = 0; made < 8; made++) await compareManagement(pair, requests);
        const sender = requests.random.pick([
          "root",
          "ann",
          "ann",
          "ann",
          "bob",
          "bob",
          "anonymous",
          "forger",
        ] as const);
        sendAs(sender);
        requests.isRestricted = sender !== "root";
        for (let made = 0; made < 3; made++) await compareManagement(pair, requests);
        await compareRound(pair, requests, 20);
      }
    }),
);
