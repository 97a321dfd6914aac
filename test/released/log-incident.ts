import { once } from "node:events";
import { connect } from "node:net";
import { leaderIn } from "../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { until } from "../support/until.ts";
import type { Build, MixedCluster } from "./mixed-cluster.ts";

/** A line with placeholders for what differs between runs and releases. */
const generalized = (line: string): string =>
  line
    .replace(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z /, "TIME ")
    .replace(/127\.0\.0\.1:\d+/g, "ADDRESS")
    .replace(/\d+\.\d+\.\d+/g, "VERSION")
    .replace(/\S*quorate-released-[^\s,]*/g, "PATH")
    .replace(/[\d.]+ (?:ms|s|min)\b/g, "DURATION")
    .replace(/\b(replica|term|process|number) \d+/g, "$1 N");

/**
 * Takes a cluster through changes of its leader and users, refused clients, a restart and an outage. Returns the lines
 * that its replicas have logged.
 */
export const logOfIncident = async (cluster: MixedCluster, build: Build): Promise<readonly string[]> => {
  await cluster.addTls();
  await cluster.startAll(build);
  const logged = (pattern: RegExp) => until(() => pattern.test(cluster.outputOf(0)), String(pattern));
  await using kv = await cluster.client(build);
  const { connection } = kv;
  const makeLeader = (to: number) =>
    until(async () => {
      if (leaderIn([...(await connection.status()).values()])?.member === to) return true;
      // An election may come between the status and the transfer.
      await connection.transferLeadership(to).catch(() => undefined);
      return false;
    });
  await kv.put("a", "1");
  for (const to of [0, 1, 2]) await makeLeader(to);
  const outputs = [await cluster.stop(2, "SIGKILL")];
  await cluster.start(2, build);
  await logged(/connected to replica 2 again/);
  await makeLeader(0);
  await cluster.json(build, "auth", "enable");
  await using guesser = await cluster.client(build, { user: "alice", password: "wrong" });
  await guesser.get("a").catch(() => undefined);
  const { members } = readReplicaConfiguration(cluster.cluster.replicaFiles.get(0)!);
  const withoutTls = connect(members[0]!.client).on("error", () => undefined);
  await once(withoutTls.end("GET / HTTP/1.1\r\n\r\n").resume(), "close");

  for (const id of [1, 2]) outputs.push(await cluster.stop(id, "SIGKILL"));
  await logged(/steps down.*has had no leader.*voters 1, 2/s);
  outputs.push(await cluster.stop(0));
  return [...new Set(outputs.join("").split("\n").map(generalized))];
};
