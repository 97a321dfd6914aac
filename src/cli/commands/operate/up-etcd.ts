import { Option } from "commander";
import { shellWord } from "../../../service/host/shell-word.ts";
import { etcdSecurityOf, etcdUrlOf } from "../../../service/server/config/etcd-configuration.ts";
import {
  type LocalCluster,
  type ReplicaConfiguration,
  readReplicaConfiguration,
} from "../../../service/server/index.ts";
import type { EtcdMode } from "../../../service/server/local-cluster/local-etcd.ts";
import { readClusterFile } from "../../../service/wire/index.ts";
import { usage } from "../../../tools/errors/cli-error.ts";

/** Leaves room for the indentation and the backslash in 80 columns. */
const wordsLengthMax = 74;

export const etcdOption = (): Option =>
  new Option(
    "--etcd [MODE]",
    "also serve etcd's v3 API: with the cluster's certificates, or in plain text on loopback; saved for later starts",
  )
    .choices(["tls", "plain", "off"])
    .preset("tls");

/** @throws CliError unless the cluster runs the store on Raft. */
export const checkServesEtcd = (mode: EtcdMode | undefined, isCustom: boolean, isPbft: boolean): void => {
  if (mode === undefined || mode === "off" || !(isCustom || isPbft)) return;
  throw usage(`${isPbft ? "a cluster on PBFT" : "a custom state machine"} cannot serve etcd's API: leave out --etcd`);
};

const listenersOf = ({ replicaFiles }: LocalCluster): readonly ReplicaConfiguration[] =>
  [...replicaFiles.values()].map((file) => readReplicaConfiguration(file)).filter(({ etcd }) => etcd !== undefined);

export const etcdEndpointsOf = (cluster: LocalCluster): readonly string[] =>
  listenersOf(cluster).flatMap((configuration) => etcdUrlOf(configuration) ?? []);

export const etcdModeOf = (cluster: LocalCluster): EtcdMode => {
  const [first] = listenersOf(cluster);
  if (first === undefined) return "off";
  return etcdSecurityOf(first).kind === "tls" ? "tls" : "plain";
};

/**
 * Splits the endpoints over several `--endpoints` options, so that a long list can span lines. etcdctl combines
 * repeated options.
 */
const endpointOptions = (urls: readonly string[]): readonly string[] => {
  const options: string[] = [];
  for (const address of urls.map((url) => shellWord(url.replace(/^https?:\/\//, "")))) {
    const longer = `${options.at(-1)},${address}`;
    if (options.length > 0 && longer.length <= wordsLengthMax) options[options.length - 1] = longer;
    else options.push(`${options.length === 0 ? "etcdctl " : ""}--endpoints ${address}`);
  }
  return options;
};

const certificateOptions = (cluster: LocalCluster, shorten: (path: string) => string): readonly string[] => {
  const own = listenersOf(cluster)[0]?.etcd?.security;
  const { security } = readClusterFile(cluster.clusterFile);
  if (own?.kind === "tls") return ["--cacert FILE --cert FILE --key FILE"];
  if (own?.kind === "open" || security.kind === "open") return [];
  const files = { cacert: security.authorityFile, cert: security.certificateFile, key: security.keyFile };
  return Object.entries(files).map(([name, file]) => `--${name} ${shellWord(shorten(file))}`);
};

/** The lines of an `etcdctl` command that writes a key; none if the cluster does not serve etcd's API. */
export const etcdctlLines = (cluster: LocalCluster, shorten: (path: string) => string): readonly string[] => {
  const urls = etcdEndpointsOf(cluster);
  if (urls.length === 0) return [];
  const parts = [...endpointOptions(urls), ...certificateOptions(cluster, shorten), "put greeting hello"];
  // The shells of Windows do not agree on how to continue a line.
  if (process.platform === "win32") return [parts.join(" ")];
  return parts.map((part, at) => `${at === 0 ? "" : "  "}${part}${at === parts.length - 1 ? "" : " \\"}`);
};
