import type { Principal } from "../../replication/access-control.ts";
import type { Login, PasswordHash } from "./access-types.ts";

/** What a replica has verified about the sender of a request. Absent parts are empty. */
export interface Credentials {
  /** Whether the cluster has TLS, or whether this is a question of the replica itself. */
  readonly origin: "tls" | "open" | "replica";
  /** The serial number of the certificate. */
  readonly serial: string;
  /** Identifies the password that the sender has shown, or that it was wrong. */
  readonly passwordId: string;
  readonly user: string;
}

/** No password has this id. The name is left out: it may be a password that was typed into the wrong field. */
export const wrongLogin: Login = { user: "", passwordId: "!" };

/** The start of the salt. A counter would repeat after a restore. */
export const passwordIdOf = (hash: PasswordHash): string => hash.split("$")[1]!.slice(0, 11);

/** One spelling for a serial number in hexadecimal digits. Unlike a fingerprint, the holder cannot alter it. */
export const serialOf = (hex: string): string =>
  hex
    .replaceAll(":", "")
    .toUpperCase()
    .replace(/^(-?)0+(?=.)/, "$1");

/** A short text, since every run of commands carries it in the log. Only the last part may contain a slash. */
export const principalWith = ({ origin, serial, passwordId, user }: Credentials): Principal =>
  `${origin}/${serial}/${passwordId}/${user}`;

export const credentialsOf = (principal: Principal = "open///"): Credentials => {
  const [origin, serial = "", passwordId = "", ...user] = principal.split("/");
  return { origin: origin as Credentials["origin"], serial, passwordId, user: user.join("/") };
};

export const replicaPrincipal: Principal = principalWith({ origin: "replica", serial: "", passwordId: "", user: "" });
