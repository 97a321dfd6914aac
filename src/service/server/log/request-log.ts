import { refusalText } from "../../client/connection/refusal-text.ts";
import { repeatTopic, withAddress } from "../../host/transport/remote-address.ts";
import type { OperatorAction, Principal } from "../../replication/index.ts";
import { durationText, listed, userText } from "./phrases.ts";
import type { ReplicaLog } from "./replica-log.ts";
import { quoted } from "./safe-text.ts";

/** A request that takes this long is logged. */
export const slowMsMin = 500;

/** Who sent a request, and from where. */
export interface Sender {
  readonly principal: Principal | undefined;
  readonly address: string | undefined;
}

/** Null for what clients ask by themselves, and for the last step of a removal. */
const actionText = (action: OperatorAction): string | null => {
  if (action.kind === "transfer") return `make replica ${action.to} the leader`;
  if (action.kind === "restore") return `declare a restore, which raises the revision to ${action.restore.floor}`;
  if (action.kind === "enable") return null;
  if (action.kind === "address") {
    const { member, address } = action;
    if (address === null) return null;
    return `set the addresses of replica ${member} to ${quoted(address.peer)} for peers and ${quoted(address.client)} for clients`;
  }
  const { voters = [], learners = [], removed = [] } = action.change;
  const parts = [
    voters.length > 0 && `promote ${listed("replica", voters)} to voter`,
    learners.length > 0 && `make ${listed("replica", learners)} a learner`,
    removed.length > 0 && `remove ${listed("replica", removed)}`,
  ];
  return parts.filter(Boolean).join(" and ") || null;
};

/** Refusals after which a client asks again by itself. */
const routineRefusals: readonly (string | null)[] = ["not leader", "too early"];

/** Logs the requests that an operator must know of. No line has a key, a value, a password or a token. */
export class RequestLog {
  readonly #log: Pick<ReplicaLog, "note" | "noteFrom" | "record">;

  constructor(log: Pick<ReplicaLog, "note" | "noteFrom" | "record">) {
    this.#log = log;
  }

  /** `kind` names the front end and the method. */
  onSlow(kind: string, ms: number, { principal, address }: Sender, outcome = ""): void {
    const request = `slow request: ${kind} of ${userText(principal)}`;
    const text = withAddress(`${request} took ${durationText(ms)}${outcome && ` and ended with ${outcome}`}`, address);
    this.#log.note("slow requests", "warn", text, repeatTopic(request, address));
  }

  /** `user` is null unless it exists, since an unknown name may be a password in the wrong field. */
  onFailedLogin(user: string | null, frontEnd: string, address: string | undefined): void {
    const why = user === null ? "no such user has a password" : `wrong password for user ${quoted(user)}`;
    this.#log.noteFrom("logins", "warn", `login failed (${frontEnd}): ${why}`, address);
  }

  /** An operator's request has ended. `refusal` is null if it succeeded. */
  onOperated(action: OperatorAction, refusal: string | null, { principal, address }: Sender): void {
    const what = actionText(action);
    if (what === null || routineRefusals.includes(refusal)) return;
    const request = `${userText(principal)} asked to ${what}`;
    if (refusal === null) return this.#log.record("info", withAddress(`${request}: done`, address));
    const outcome = refusal === "outcome unknown" ? "the outcome is unknown" : `refused: ${refusalText(refusal)}`;
    this.#log.noteFrom("changes", "warn", `${request}: ${outcome}`, address);
  }

  /** The leader knows only the user of such a call, so the replica that received it adds the address. */
  onEtcdChange(method: string, outcome: string, { principal, address }: Sender): void {
    const text = `etcd call ${method} of ${userText(principal)} ended with ${outcome}`;
    this.#log.noteFrom("changes", outcome === "OK" ? "info" : "warn", text, address);
  }
}
