import { bodyOf, type Envelope, envelopeOf } from "./envelope.ts";
import { exactText, type Fields } from "./exact-json.ts";
import type { Endpoint, Network } from "./network.ts";
import { type ReplyShape, replyError } from "./reply-shapes.ts";
import type { Scheduler } from "./scheduler.ts";

/** The errors after which a request has certainly not taken effect. */
const definiteErrors: ReadonlyMap<unknown, string> = new Map([
  [1, "node-not-found"],
  [10, "not-supported"],
  [11, "temporarily-unavailable"],
  [12, "malformed-request"],
  [14, "abort"],
  [20, "key-does-not-exist"],
  [21, "key-already-exists"],
  [22, "precondition-failed"],
  [30, "txn-conflict"],
]);

/**
 * If a timeout fires later than this, the runner has stalled, and the reply may have arrived without being read yet.
 */
const lateMsMax = 50;
const shownLengthMax = 200;

const shown = (body: Fields): string => {
  const text = exactText(body);
  return text.length > shownLengthMax ? `${text.slice(0, shownLengthMax)}…` : text;
};

/** A request that did not succeed. The message completes a sentence that begins with the node's name. */
export class NodeRequestError extends Error {
  override readonly name: string = "NodeRequestError";
  readonly code: "NODE_REQUEST" = "NODE_REQUEST";
  /** The error in the history: `timeout`, `malformed reply`, or the name of a code. */
  readonly label: string;
  readonly isDefinite: boolean;
  /** Whether the node sent nothing at all in time. */
  readonly isSilent: boolean;

  constructor(label: string, isDefinite: boolean, message: string, isSilent = false) {
    super(message);
    this.label = label;
    this.isDefinite = isDefinite;
    this.isSilent = isSilent;
  }
}

const failureOf = (type: string, shape: ReplyShape | undefined, reply: Fields): NodeRequestError | undefined => {
  if (reply["type"] === "error") {
    const { code } = reply;
    const name = definiteErrors.get(code);
    const other = code === 13 ? "crash" : Number.isInteger(code) ? `code ${code}` : "no code";
    return new NodeRequestError(name ?? other, name !== undefined, `answered ${type} with ${shown(reply)}`);
  }
  const why = replyError(type, shape ?? {}, shape === undefined ? { type: reply["type"] } : reply);
  if (why === undefined) return undefined;
  return new NodeRequestError("malformed reply", false, `answered ${type} with ${shown(reply)}, but ${why}`);
};

export interface Request {
  readonly body: Fields & { readonly type: string };
  /** The expected fields of the reply. If absent, only the type of the reply is checked. */
  readonly reply?: ReplyShape;
  readonly timeoutMs?: number;
}

/** A client of one node. */
export class Client implements Endpoint {
  readonly role = "client";
  readonly name: string;
  readonly node: string;
  readonly #network: Network;
  readonly #scheduler: Scheduler;
  readonly #pending = new Map<unknown, (reply: Fields | undefined) => void>();
  #lastId = 0;
  /** The last message that replied to no request at all. */
  #stray: string | undefined;

  constructor(name: string, node: string, network: Network, scheduler: Scheduler) {
    this.name = name;
    this.node = node;
    this.#network = network;
    this.#scheduler = scheduler;
  }

  receive(message: Envelope): void {
    const body = bodyOf(message);
    const { in_reply_to: id } = body;
    if (typeof id !== "number" || id < 1 || id > this.#lastId) this.#stray = shown(body);
    this.#settle(id, body);
  }

  /** Returns the body of the reply. Throws `NodeRequestError` for an error, a malformed reply or a timeout. */
  async request({ body, reply: shape, timeoutMs = 5_000 }: Request): Promise<Fields> {
    const id = ++this.#lastId;
    const replied = new Promise<Fields | undefined>((resolve) => this.#pending.set(id, resolve));
    const dueAt = this.#scheduler.now + timeoutMs;
    this.#scheduler.after(timeoutMs, () => {
      const lateMs = this.#scheduler.now - dueAt;
      if (lateMs > lateMsMax && this.#pending.has(id)) this.#scheduler.after(lateMs, () => this.#settle(id, undefined));
      else this.#settle(id, undefined);
    });
    this.#stray = undefined;
    this.#network.send(this.name, envelopeOf(this.name, this.node, { ...body, msg_id: id }));
    const reply = await replied;
    if (reply === undefined) {
      const hint = this.#stray === undefined ? "" : `. It sent ${this.#stray}, but "in_reply_to" must be ${id}`;
      throw new NodeRequestError(
        "timeout",
        false,
        `did not answer ${body.type} within ${timeoutMs / 1_000} s${hint}`,
        this.#stray === undefined,
      );
    }
    const failure = failureOf(body.type, shape, reply);
    if (failure !== undefined) throw failure;
    return reply;
  }

  #settle(id: unknown, reply: Fields | undefined): void {
    this.#pending.get(id)?.(reply);
    this.#pending.delete(id);
  }
}
