import type { Principal, StateSize } from "../../replication/index.ts";
import { isAccessCommand } from "../../store/auth/access-shapes.ts";
import type { AccessChange } from "../../store/auth/access-types.ts";
import { userText } from "./phrases.ts";
import type { ReplicaLog } from "./replica-log.ts";
import { quoted } from "./safe-text.ts";

/** A store has room again below this share of what it held when it was last seen full. */
const roomShare = 0.95;

const keysText = ({ key, end }: { readonly key: string; readonly end: string }): string =>
  end === "" ? `key ${quoted(key)}` : `keys from ${quoted(key)} to ${quoted(end)}`;

/** Null for tokens, which come and go with every login. */
const changeText = (change: AccessChange): string | null => {
  switch (change.kind) {
    case "enable":
      return "enabled access control";
    case "disable":
      return "disabled access control";
    case "add user":
      return `added user ${quoted(change.user)}`;
    case "delete user":
      return `deleted user ${quoted(change.user)}`;
    case "set password":
      return `${change.password === null ? "removed" : "changed"} the password of user ${quoted(change.user)}`;
    case "grant role":
      return `granted role ${quoted(change.role)} to user ${quoted(change.user)}`;
    case "revoke role":
      return `revoked role ${quoted(change.role)} from user ${quoted(change.user)}`;
    case "add role":
      return `added role ${quoted(change.role)}`;
    case "delete role":
      return `deleted role ${quoted(change.role)}`;
    case "grant permission":
      return `granted role ${quoted(change.role)} ${change.allows} access to ${keysText(change)}`;
    case "revoke permission":
      return `revoked the access of role ${quoted(change.role)} to ${keysText(change)}`;
    case "revoke certificate":
      return `revoked the certificate with serial number ${quoted(change.serial)}`;
    case "reinstate certificate":
      return `reinstated the certificate with serial number ${quoted(change.serial)}`;
    case "keep token":
    case "renew token":
      return null;
  }
};

type Answer = { readonly kind?: unknown; readonly why?: unknown } | null | undefined;

/** Logs what the answers of the key-value store show: changes of access control, and a full quota. */
export class StoreLog {
  readonly #log: Pick<ReplicaLog, "note" | "record">;
  readonly #isCurrent: (index: number) => boolean;
  #hasRefused = false;
  /** The size of the store while it is known to be full. */
  #fullAtBytes: number | null = null;

  constructor(log: Pick<ReplicaLog, "note" | "record">, isCurrent: (index: number) => boolean) {
    this.#log = log;
    this.#isCurrent = isCurrent;
  }

  /** Whether `onSize` has something to find out. */
  get needsSize(): boolean {
    return this.#hasRefused || this.#fullAtBytes !== null;
  }

  onAnswer(answer: unknown, index: number): void {
    if ((answer as Answer)?.why === "no space" && this.#isCurrent(index)) this.#hasRefused = true;
  }

  /** Access control has answered a command itself. */
  onAccessAnswer(command: unknown, answer: unknown, principal: Principal | undefined, index: number): void {
    if (!this.#isCurrent(index) || !isAccessCommand(command)) return;
    const { change } = command;
    const text = changeText(change);
    if (text === null) return;
    const { kind, why } = answer as NonNullable<Answer>;
    const user = userText(principal);
    // A refusal omits the names, since an unknown user may be a password in the wrong place.
    const refusal = `refused a change of access control (${change.kind}) by ${user}: ${why}`;
    queueMicrotask(() => {
      if (kind === "refused") this.#log.note("changes", "warn", refusal);
      else this.#log.record(change.kind === "disable" ? "warn" : "info", `${user} ${text}`);
    });
  }

  onSize({ bytes = 0, bytesMax }: StateSize): void {
    const size = `it holds ${bytes} bytes, and its quota is ${bytesMax}`;
    if (this.#hasRefused) {
      if (this.#fullAtBytes === null)
        this.#log.note("cluster", "error", `the store has refused a write for lack of space: ${size}`, "quota");
      this.#fullAtBytes = bytes;
      this.#hasRefused = false;
    } else if (this.#fullAtBytes !== null && bytes <= roomShare * this.#fullAtBytes) {
      this.#fullAtBytes = null;
      this.#log.note("cluster", "info", `the store has room again: ${size}`, "quota");
    }
  }
}
