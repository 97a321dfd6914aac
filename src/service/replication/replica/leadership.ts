import type { NodeId } from "../../../model/index.ts";
import type { Role, Term } from "../../consensus/raft/index.ts";
import { beginDeciding, endDeciding } from "./deciding.ts";
import { beginEpoch, forwardRestore } from "./epochs.ts";
import { takeForwarded } from "./forwarding.ts";
import { abandonUnapplied, endTransfers } from "./operations.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { clientsOf, countOf } from "./replica-state.ts";
import { redirect } from "./replies.ts";
import { startCounting } from "./service-time.ts";

/** Drops the pending proposals and redirects their clients, after this replica has stepped down. */
const releaseClients = (s: Replica, io: ReplicaIO): void => {
  const clients = new Set([...s.proposed.values(), ...s.waiting.values()].flatMap(clientsOf));
  s.proposed.clear();
  s.waiting.clear();
  s.closing.clear();
  s.commands = countOf(s.sent);
  redirect(s, io, clients);
  io.timers.count.cancel();
  endDeciding(s, io);
};

/** Redirects the clients that were looking for the leader, so that they need not wait for their retry timer. */
const redirectToNewLeader = (s: Replica, io: ReplicaIO): void => {
  const { seeking, forwarding } = s;
  const clients = new Set([...seeking, ...forwarding.clients]);
  seeking.clear();
  forwarding.clients.clear();
  takeForwarded(forwarding);
  redirect(s, io, clients);
};

/** Handles a change of role, term or leader. */
export const onLeadership = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  role: Role,
  term: Term,
  leader: NodeId | null,
): void => {
  if (term !== s.term) s.epochRequest = 0;
  const led = s.role === "leader";
  const isNew = leader !== null && leader !== s.leader;
  const isGone = s.leader !== null && leader !== s.leader;
  s.role = role;
  s.term = term;
  s.leader = leader;
  if (isNew) s.leaderChanges++;
  endTransfers(s, io);
  if (isGone) abandonUnapplied(s, io);
  if (led && role !== "leader") releaseClients(s, io);
  if (isNew) redirectToNewLeader(s, io);
  // Redirect the clients now: their forwarded requests may never be answered, and a new leader may never be elected.
  else if (isGone) redirect(s, io, takeForwarded(s.forwarding));
  forwardRestore(s, io);
  if (led || role !== "leader") return;
  s.handsOver = s.isFull && io.log.diskSpace !== undefined;
  startCounting(s, io, settings);
  beginDeciding(s, io, settings);
  beginEpoch(s, io, settings);
};
