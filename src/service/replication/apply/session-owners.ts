/*
 * Under access control, a session belongs to the user who opened it, because it caches answers and its sequence numbers
 * decide which commands are applied. To other users the session looks expired.
 */
import type { Principal } from "../access-control.ts";
import type { Host, Settings } from "./host-options.ts";

/** A session that was opened before the first epoch has no owner, and must get none when the log is replayed. */
export const recordOwner = (s: Host, { machine }: Settings, session: number, principal?: Principal): void => {
  if (machine.access !== undefined && s.timeline !== null)
    s.sessions.get(session)!.owner = machine.access.ownerOf(s.data, principal);
};

export const isForeign = (
  s: Pick<Host, "data" | "sessions">,
  { machine: { access } }: Settings,
  session: number,
  by?: Principal,
): boolean => access?.isEnabled(s.data) === true && s.sessions.get(session)?.owner !== access.ownerOf(s.data, by);
