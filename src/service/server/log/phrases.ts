// Parts that the lines of the log share.
import type { NodeId } from "../../../model/index.ts";
import type { Principal } from "../../replication/index.ts";
import { credentialsOf } from "../../store/auth/principal.ts";
import { quoted } from "./safe-text.ts";

export const durationText = (ms: number): string => {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${(ms / 1_000).toFixed(1)} s`;
  const minutes = Math.round(ms / 60_000);
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
};

/** Such as `replica 1` or `voters 0, 1, 2`. */
export const listed = (noun: string, ids: readonly NodeId[]): string =>
  `${noun}${ids.length === 1 ? "" : "s"} ${ids.join(", ")}`;

/** Names only the user: the rest of a principal identifies its password. */
export const userText = (principal: Principal | undefined): string => {
  const { user } = credentialsOf(principal);
  return user === "" ? "an unidentified client" : `user ${quoted(user)}`;
};
