import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { issueCertificates, type Security } from "../../host/index.ts";
import { authorityKeyName } from "../../host/tls/renewal-text.ts";
import { readReplicaConfiguration } from "../config/replica-configuration.ts";
import { certificatesFolder, clientName } from "./local-certificates.ts";
import { type LocalCluster, readLocalCluster } from "./local-cluster.ts";

/** Certificates with less validity than this are renewed. Replicas also start to warn at this point. */
const renewalMs = 30 * 24 * 60 * 60 * 1_000;

const expiresSoon = (file: string): boolean =>
  Date.parse(new X509Certificate(readFileSync(file)).validTo) - Date.now() < renewalMs;

/**
 * Renews the certificates of a local cluster if one of them has expired or will expire within 30 days. Certificates
 * from elsewhere are not touched.
 *
 * @returns whether certificates were renewed. Running replicas reload them within seconds.
 */
export const renewLocalCertificates = async (cluster: LocalCluster): Promise<boolean> => {
  const directory = join(cluster.directory, certificatesFolder);
  if (!existsSync(join(directory, authorityKeyName))) return false;
  const isOwn = (security: Security, subject: string): boolean =>
    security.kind === "tls" && security.certificateFile === join(directory, `${subject}.crt`);
  const { file } = readLocalCluster(cluster.directory);
  const members = [...cluster.replicaFiles]
    .filter(([id, path]) => isOwn(readReplicaConfiguration(path).security, `member-${id}`))
    .map(([id]) => id);
  const clients = isOwn(file.security, `client-${clientName}`) ? [clientName] : [];
  const subjects = [...members.map((id) => `member-${id}`), ...clients.map((name) => `client-${name}`)];
  if (!subjects.some((subject) => expiresSoon(join(directory, `${subject}.crt`)))) return false;
  // A certificate cannot outlive the CA that issued it.
  if (expiresSoon(join(directory, "authority.crt"))) return false;
  await issueCertificates({ directory, cluster: file.cluster, members, clients });
  return true;
};
