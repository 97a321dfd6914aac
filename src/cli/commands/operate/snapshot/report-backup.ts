import type { SaveOptions } from "../../../../service/client/backup/save-snapshot.ts";
import { withLogin } from "../../../../service/client/connection/login-connector.ts";
import { socketConnector } from "../../../../service/client/connection/socket-connector.ts";
import { ServiceConnection } from "../../../../service/client/index.ts";
import { askReplica } from "../ask-replica.ts";

/**
 * Notifies the replicas of a verified backup, for their metrics. Only this process knows whether the file has reached
 * its disk. Every replica is notified, since one may restart before its metrics are read. Returns whether any answered.
 */
export const reportBackup = async (options: SaveOptions): Promise<boolean> => {
  const { cluster } = options;
  const connector = withLogin(await socketConnector(cluster.security, cluster.cluster), options);
  await using connection = await ServiceConnection.open({ cluster });
  // The status teaches the connection the members that have joined since the cluster file was written.
  await connection.status().catch(() => undefined);
  const answers = await Promise.allSettled(
    [...connection.endpoints].map(([member, address]) =>
      askReplica(connector, member, address, { kind: "status", id: 1, hasBackup: true }),
    ),
  );
  return answers.some(({ status }) => status === "fulfilled");
};
