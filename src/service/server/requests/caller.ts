import type { CertificateName } from "../../host/index.ts";
import type { Principal } from "../../replication/index.ts";
import type { Login } from "../../store/auth/access-types.ts";
import { principalWith } from "../../store/auth/principal.ts";

/** The subject and serial number of a verified certificate. Without one, a caller is anonymous. */
export type Identity = (CertificateName & { readonly serial?: string }) | { readonly kind: "anonymous" };

/** The origin of a request: who sent it, and through which front end. */
export interface Caller {
  readonly identity: Identity;
  readonly frontEnd: "native" | "http" | "etcd";
  /** `HOST:PORT` of a native connection. In the other front ends, callers share connections to the handler. */
  readonly address?: string | undefined;
  /** The result of checking a password or a token. It takes the place of the certificate's name. */
  readonly login?: Login;
}

/** The common name of a certificate that the cluster's authority has issued. */
const userOf = (identity: Identity): string => {
  if (identity.kind === "anonymous") return "";
  return identity.kind === "client" ? identity.client : `member ${identity.member}`;
};

/** Callers with the same principal have the same rights, so they may share a client. `origin` describes the cluster. */
export const principalOf = ({ identity, login }: Caller, origin: "tls" | "open" = "tls"): Principal =>
  principalWith({
    origin,
    serial: identity.kind === "anonymous" ? "" : (identity.serial ?? ""),
    passwordId: login?.passwordId ?? "",
    user: login?.user ?? userOf(identity),
  });
