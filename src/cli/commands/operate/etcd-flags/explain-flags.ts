import { replicaConfigurationIn } from "../../../../service/server/config/replica-configuration.ts";
import { ConfigurationError } from "../../../../service/wire/configuration-error.ts";
import { JsonFields } from "../../../../service/wire/json-fields.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { complain, printJson } from "../../../terminal/terminal.ts";
import { FlagValues } from "./flag-values.ts";
import { readEtcdFlags } from "./read-flags.ts";
import { translateFlags } from "./translate-flags.ts";

/** What replaces the flags that have no counterpart. */
const remarks: readonly (readonly [names: RegExp, remark: string])[] = [
  [/^config-file$/, "The file is not read: give its settings as flags."],
  [/^peer-/, 'The replicas use the certificates of "security".'],
  [/^max-(request-bytes|txn-ops)$/, "The limits are fixed at 1.5 MiB and 128 operations."],
  [/^(cipher-suites|tls-m..-version)$/, "The listener accepts TLS 1.2 and later, with Node's ciphers."],
  [/^client-cert-allowed-hostname$/, "Every certificate of the authority is accepted: restrict clients with users."],
  [/^(cert-file|key-file|trusted-ca-file|client-cert-auth|client-crl-file)$/, "No client URL begins with https."],
  [/^wal-dir$/, 'The log is in "directory", so put that on the fast disk.'],
  [
    /^listen-client-http-urls$/,
    'Each address of "etcd" serves both gRPC and HTTP: add the addresses that clients use.',
  ],
  [/^host-whitelist$/, 'List the host names in "adminNames".'],
  [/^cors$/, "Requests from web pages are always refused."],
  [/^auth-token$/, "JWTs are not supported."],
  [/^discovery/, "List the members with --initial-cluster."],
];

const unusedNotes = (flags: FlagValues): readonly string[] => {
  const groups = new Map<string, string[]>();
  for (const [name, { spelling }] of flags.unused) {
    const remark = remarks.find(([names]) => names.test(name))?.[1] ?? "";
    groups.getOrInsert(remark, []).push(spelling);
  }
  return [...groups].map(([remark, spellings]) => `No counterpart: ${spellings.join(", ")}. ${remark}`.trimEnd());
};

/** Loads the configuration as `serve` would, since etcd permits some values that quorate doesn't. */
const faultsOf = (content: object): readonly string[] => {
  const file = "Correct this before use";
  try {
    replicaConfigurationIn(new JsonFields(file, "", content), file);
    return [];
  } catch (error) {
    if (error instanceof ConfigurationError) return [error.message];
    throw error;
  }
};

/**
 * If the arguments or the environment configure etcd, prints the matching configuration to stdout, and notes to stderr.
 *
 * @throws CliError in that case: a replica starts only from a file, which the operator has read.
 */
export const explainEtcdFlags = (args: readonly string[], environment: NodeJS.ProcessEnv): void => {
  const { known, unknown } = readEtcdFlags(args, environment);
  if (known.size === 0) return;
  const flags = new FlagValues(known);
  const content = translateFlags(flags);
  printJson(content);
  const others = unknown.length === 0 ? [] : [`Not used, and unknown to etcd: ${unknown.join(", ")}.`];
  for (const note of [...flags.notes, ...unusedNotes(flags), ...others, ...faultsOf(content)]) complain(`- ${note}`);
  throw usage(
    "serve takes a configuration file, not etcd's flags or variables. Save the printed configuration, then run `quorate serve --config FILE`. See docs/store/etcd.md",
  );
};
