import { ConfigurationError } from "../../wire/configuration-error.ts";
import { addressText } from "../../wire/configuration-fields.ts";
import { readJsonFile } from "../../wire/json-file.ts";
import { remoteAddressOf } from "../config/etcd-configuration.ts";
import { readReplicaConfiguration } from "../config/replica-configuration.ts";
import { freePorts } from "./free-ports.ts";
import { configureReplica, type LocalCluster } from "./local-cluster.ts";

/** How a local cluster serves etcd's API. */
export type EtcdMode = "tls" | "plain" | "off";

/** The `etcd` section for a replica's file. It keeps the port, and the fields that do not contradict the mode. */
const sectionFor = async (file: string, mode: "tls" | "plain"): Promise<object> => {
  const { security, etcd } = readReplicaConfiguration(file);
  const { etcd: written = { address: `127.0.0.1:${(await freePorts(1))[0]}` } } = readJsonFile(file) as {
    readonly etcd?: object;
  };
  const isPlain = (etcd?.security ?? security).kind === "open";
  if (isPlain === (mode === "plain")) return written;
  if (mode === "tls" && security.kind === "open")
    throw new ConfigurationError(`${file} has no certificates: use --etcd plain.`);
  const remote = etcd && remoteAddressOf(etcd);
  if (mode === "plain" && remote !== undefined)
    throw new ConfigurationError(
      `${file}: etcd.address is ${addressText(remote)}, but --etcd plain serves only loopback: change the address.`,
    );
  const dropped = {
    url: undefined,
    clientCertificates: undefined,
    revocationList: undefined,
    allowRemotePlaintext: undefined,
  };
  return { ...written, ...dropped, security: mode === "plain" ? { kind: "open" } : undefined };
};

/**
 * Sets or removes the `etcd` section in the file of each replica.
 *
 * @throws ConfigurationError before any file is changed.
 */
export const configureEtcd = async ({ replicaFiles }: LocalCluster, mode: EtcdMode): Promise<void> => {
  const sections = new Map<string, object | undefined>();
  for (const file of replicaFiles.values())
    sections.set(file, mode === "off" ? undefined : await sectionFor(file, mode));
  for (const [file, etcd] of sections) await configureReplica(file, { etcd });
};
