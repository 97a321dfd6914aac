/** The server flags of etcd 3.4 to 3.7, without the prefix `experimental-`, which many of them once had. */
const flagNames: ReadonlySet<string> = new Set(
  `advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention auto-tls
  backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
  bootstrap-defrag-threshold-megabytes cert-file cipher-suites client-cert-allowed-hostname client-cert-auth
  client-cert-file client-crl-file client-key-file compact-hash-check-time compaction-batch-limit
  compaction-sleep-interval config-file corrupt-check-time cors data-dir debug downgrade-check-time election-timeout
  enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof enable-v2 feature-gates
  force-new-cluster heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster
  initial-cluster-state initial-cluster-token initial-corrupt-check initial-election-tick-advance key-file
  listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls logger max-concurrent-streams
  max-learners max-request-bytes max-snapshots max-txn-ops max-wals memory-mlock metrics name pre-vote
  quota-backend-bytes raft-read-timeout raft-write-timeout self-signed-cert-validity snapshot-catchup-entries
  snapshot-count strict-reconfig-check tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync v2-deprecation
  wal-dir watch-progress-notify-interval`.split(/\s+/),
);

const flagFamilies = /^(discovery|distributed-tracing|experimental|grpc-keepalive|log|peer|socket-reuse|warning)(-|$)/;

/** Kubernetes sets such variables in every pod that sees a service whose name begins with etcd. */
const ofKubernetes = /(^|-)(port(-\d.*)?|service-(host|port).*)$/;

const isFlagOfEtcd = (name: string): boolean => flagNames.has(name) || flagFamilies.test(name);

export interface EtcdFlag {
  /** As the user wrote it: `--data-dir` or `ETCD_DATA_DIR`. */
  readonly spelling: string;
  readonly value: string;
}

export interface EtcdFlags {
  /** By name, without dashes in front and without `experimental-`. */
  readonly known: ReadonlyMap<string, EtcdFlag>;
  /** The arguments and variables that etcd doesn't know either, without their values. */
  readonly unknown: readonly string[];
}

/** Reads the flags and `ETCD_*` variables of etcd. A flag overrides its variable. */
export const readEtcdFlags = (args: readonly string[], environment: NodeJS.ProcessEnv): EtcdFlags => {
  const known = new Map<string, EtcdFlag>();
  const unknown: string[] = [];
  const add = (name: string, flag: EtcdFlag): void => void known.set(name.replace(/^experimental-/, ""), flag);
  for (const [spelling, value] of Object.entries(environment)) {
    const name = /^ETCD_(\w+)$/.exec(spelling)?.[1]?.toLowerCase().replaceAll("_", "-");
    if (name === undefined || !value) continue;
    if (isFlagOfEtcd(name)) add(name, { spelling, value });
    else if (!ofKubernetes.test(name)) unknown.push(spelling);
  }
  // A command that is copied from a manifest begins with the program.
  for (let at = /(^|\/)etcd$/.test(args[0] ?? "") ? 1 : 0; at < args.length; at++) {
    const word = args[at]!;
    const [, spelling = word, name, attached] = /^(--?([^=]+))(?:=(.*))?$/s.exec(word) ?? [];
    const takesNext = name !== undefined && attached === undefined && /^(?!--?[a-z])/i.test(args[at + 1] ?? "--end");
    const value = takesNext ? args[++at]! : (attached ?? "true");
    if (name !== undefined && isFlagOfEtcd(name)) add(name, { spelling, value });
    else unknown.push(spelling);
  }
  return { known, unknown };
};
