import type { CertificateName } from "../../host/index.ts";

/** The subject of a verified certificate. In a cluster without TLS, every caller is anonymous. */
export type Identity = CertificateName | { readonly kind: "anonymous" };

/** The origin of a request: who sent it, and through which front end. */
export interface Caller {
  readonly identity: Identity;
  readonly frontEnd: "native" | "http" | "etcd";
}
