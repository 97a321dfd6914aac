// The options of `quorate snapshot from-etcd`. Their names and environment variables are those of etcdctl.

import { readFileSync } from "node:fs";
import { type ConnectionOptions, createSecureContext } from "node:tls";
import { decodeText } from "../../../../../model/plain/text-encoding.ts";
import { errorText } from "../../../../../service/host/error-text.ts";
import { trustAnchorsIn } from "../../../../../service/host/tls/authorities.ts";
import { usage } from "../../../../../tools/errors/cli-error.ts";

export interface EtcdFlags {
  readonly endpoints: string;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly user?: string;
  readonly password?: string;
  /** False with `--no-users`. */
  readonly users?: boolean;
  readonly timeout: number;
  readonly json?: boolean;
}

/** How to reach an etcd cluster. */
export interface EtcdOptions {
  readonly urls: readonly string[];
  readonly tls: ConnectionOptions;
  readonly login: { readonly name: string; readonly password: string } | null;
  readonly timeoutMs: number;
}

const urlOf = (endpoint: string, hasTls: boolean): string => {
  const text = endpoint.includes("://") ? endpoint : `${hasTls ? "https" : "http"}://${endpoint}`;
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    throw usage("--endpoints takes addresses such as https://127.0.0.1:2379, separated by commas");
  if (hasTls && url.protocol === "http:")
    throw usage(`${url.origin} has no TLS: write https, or leave out --cacert, --cert and --key`);
  return url.origin;
};

const contentOf = (path: string): Buffer => {
  try {
    return Buffer.from(decodeText(readFileSync(path)));
  } catch (error) {
    throw usage(`${path} cannot be read: ${errorText(error)}`);
  }
};

const anchorsOf = (path: string): Buffer => {
  const pem = contentOf(path);
  try {
    return trustAnchorsIn(pem);
  } catch {
    throw usage(`--cacert takes the certificates of authorities in PEM, and ${path} is not such a file`);
  }
};

const tlsOf = ({ cacert, cert, key }: EtcdFlags): ConnectionOptions => {
  if (!cert !== !key) throw usage("give both --cert and --key, or neither");
  const tls = {
    ...(cacert && { ca: anchorsOf(cacert) }),
    ...(cert && key && { cert: contentOf(cert), key: contentOf(key) }),
  };
  try {
    createSecureContext(tls);
  } catch (error) {
    throw usage(`--cert and --key must be a certificate and its key, in PEM: ${errorText(error)}`);
  }
  return tls;
};

const loginOf = ({ user, password }: EtcdFlags): EtcdOptions["login"] => {
  if (!user && !password) return null;
  if (!user) throw usage("--password needs --user");
  if (password) return { name: user, password };
  const colon = user.indexOf(":");
  if (colon < 0) throw usage("--user needs a password: set ETCDCTL_PASSWORD, or give --password or NAME:PASSWORD");
  return { name: user.slice(0, colon), password: user.slice(colon + 1) };
};

/** @throws CliError. */
export const etcdOptionsOf = (flags: EtcdFlags): EtcdOptions => {
  const tls = tlsOf(flags);
  const urls = flags.endpoints.split(",").map((endpoint) => urlOf(endpoint.trim(), Object.keys(tls).length > 0));
  return { urls, tls, login: loginOf(flags), timeoutMs: flags.timeout * 1_000 };
};
