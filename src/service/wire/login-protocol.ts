import type { Principal } from "../replication/index.ts";

/** Changes the principal of a connection's later requests. */
export type LoginRequest =
  /** Gets a `LoginResponse`. */
  | { readonly kind: "log in"; readonly user: string; readonly password: string }
  /** Sent by a member that relays the requests of one of its own clients. It gets no response. */
  | { readonly kind: "act for"; readonly principal: Principal };

/**
 * After a wrong password the connection stays open, and the store refuses its requests if access control is enabled.
 * `unavailable`: the replica could not check the password, and the connection is as before.
 */
export interface LoginResponse {
  readonly kind: "login";
  readonly outcome: "accepted" | "wrong password" | "unavailable";
}
