import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { issueCertificates } from "../../../src/service/host/index.ts";
import { freePorts } from "../../../src/service/server/index.ts";
import type { ReplicaProcesses } from "./replica-processes.ts";

/** Writes the certificate and config file of a joining replica, and returns its addresses. */
export const prepareMember = async (
  processes: ReplicaProcesses,
  id: number,
): Promise<{ readonly peer: string; readonly client: string }> => {
  const { directory } = processes.cluster;
  const issued = await issueCertificates({
    directory: join(directory, "certificates"),
    cluster: "test",
    members: [id],
  });
  const { authorityFile, certificateFile, keyFile } = issued.members.get(id)!;
  const [peer, client] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const { admin: _, ...others } = JSON.parse(readFileSync(processes.fileOf(0), "utf8"));
  writeFileSync(
    processes.fileOf(id),
    JSON.stringify({
      ...others,
      member: id,
      directory: `replica-${id}`,
      members: [...others.members, { id, peer, client }],
      joins: true,
      security: { kind: "tls", authority: authorityFile, certificate: certificateFile, key: keyFile },
    }),
  );
  return { peer: peer!, client: client! };
};
