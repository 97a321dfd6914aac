import type { Principal } from "../../replication/access-control.ts";
import type { Login, PasswordHash } from "./access-types.ts";

/** What a replica has verified about the sender of a request. Absent parts are empty. */
export interface Credentials {
  /** `tls` or `open`: a client of a cluster with or without TLS. `replica`: the replica itself is asking. */
  readonly origin: "tls" | "open" | "replica";
  /** The serial number of the certificate. */
  readonly serial: string;
  /** Identifies the password that the sender has shown. For a wrong password, see `wrongLogin`. */
  readonly passwordId: string;
  readonly user: string;
}

/**
 * The login of a sender whose password was wrong. No password has this id. The user name is left out, since it may be a
 * password that was typed into the wrong field.
 */
export const wrongLogin: Login = { user: "", passwordId: "!" };

/** The id of a password is the start of its salt. A counter would not do, because it would repeat after a restore. */
export const passwordIdOf = (hash: PasswordHash): string => hash.split("$")[1]!.slice(0, 11);

/**
 * Normalizes a certificate's serial number, given in hexadecimal digits. Certificates are identified by that number
 * because their holder can alter the fingerprint, but not the serial number.
 */
export const serialOf = (hex: string): string =>
  hex
    .replaceAll(":", "")
    .toUpperCase()
    .replace(/^(-?)0+(?=.)/, "$1");

/**
 * Encodes credentials as a principal. The text is short, since every run of commands carries it in the log. Only the
 * last part may contain a slash.
 */
export const principalWith = ({ origin, serial, passwordId, user }: Credentials): Principal =>
  `${origin}/${serial}/${passwordId}/${user}`;

export const credentialsOf = (principal: Principal = "open///"): Credentials => {
  const [origin, serial = "", passwordId = "", ...user] = principal.split("/");
  return { origin: origin as Credentials["origin"], serial, passwordId, user: user.join("/") };
};

export const replicaPrincipal: Principal = principalWith({ origin: "replica", serial: "", passwordId: "", user: "" });
