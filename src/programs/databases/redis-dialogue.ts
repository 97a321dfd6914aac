import type { Buffer } from "node:buffer";
import { abridged } from "../../model/text/lists.ts";
import type { Dialogue, Statement, Utterance, Words } from "../network/dialogue.ts";
import { shortened } from "../shortened.ts";
import { nameOf, type RedisMessage, RedisReader, sizeOf, wordsOf } from "./redis-messages.ts";
import {
  confirms,
  isSubscriptionChange,
  RedisSubscriptions,
  type SubscriptionChange,
  subscriptionChangeOf,
} from "./redis-subscriptions.ts";
import { storedText } from "./stored-text.ts";

const wordsMax = 10;
const valuesMax = 6;
const hashLength = 7;

/** What drivers send when they connect. */
const handshake = /^(?:HELLO|AUTH|CLIENT|INFO|COMMAND)$/;

/** A command that the server has yet to answer. One of the handshake has no statement. */
type Request =
  | { readonly kind: "command"; readonly name: string; readonly statement: Statement | undefined }
  | { readonly kind: "subscription"; readonly change: SubscriptionChange };

/** The text of the value at `cursor.at`, which moves past it. */
const replyText = (reply: RedisMessage, cursor = { at: 0 }): string => {
  const token = reply[cursor.at++]!;
  const { type, value } = token;
  if (type === "_" || (type === "*" && String(value) === "-1")) return "nil";
  if (type === "-" || type === "!") return shortened(String(value), 100);
  if (!"*~>%".includes(type)) return storedText(value);
  const values = Array.from({ length: sizeOf(token) }, () => replyText(reply, cursor));
  return `[${abridged(values, valuesMax)}]`;
};

/** A script gets the same keys at each call, so only its first key appears. Its arguments tell more. */
const argumentTexts = (name: string, words: readonly Buffer[]): readonly string[] => {
  const keyCount = /^(?:EVAL|FCALL)/.test(name) ? Number(words[1]) : 0;
  const kept = keyCount > 1 ? [...words.slice(0, 3), ...words.slice(2 + keyCount)] : words;
  const texts = kept.slice(0, wordsMax).map(storedText);
  if (name.startsWith("EVALSHA") && texts.length > 0) texts[0] = texts[0]!.slice(0, hashLength);
  if (keyCount > 1) texts.splice(3, 0, "…");
  return kept.length > wordsMax ? [...texts, "…"] : texts;
};

/** Tells each command with its reply. */
export class RedisDialogue implements Dialogue {
  readonly #name: string;
  readonly #readers = [new RedisReader(), new RedisReader()] as const;
  readonly #counts: [number, number] = [0, 0];
  readonly #pending: Request[] = [];
  readonly #subscriptions = new RedisSubscriptions();
  #hasBegun = false;

  constructor(name: string) {
    this.#name = name;
  }

  get unfinished(): string | undefined {
    const [statement] = this.#pending.flatMap((request) => (request.kind === "command" && request.statement) || []);
    return statement && `before the result of ${statement.head}`;
  }

  read(side: 0 | 1, bytes: Buffer): readonly Utterance[] {
    return this.#readers[side].read(bytes).flatMap((message) => {
      const start = this.#counts[side];
      const end = message.reduce((sum, token) => sum + token.bytes.length, start);
      this.#counts[side] = end;
      if (message[0]!.type === "greeting") return [];
      const said = side === 0 ? this.#asked(message) : this.#answered(message);
      return said === undefined ? [] : { ...said, start, end };
    });
  }

  #asked(command: RedisMessage): Words | undefined {
    const name = nameOf(command);
    if (name === "") return undefined;
    this.#hasBegun ||= !handshake.test(name) && name !== "SELECT";
    if (!this.#hasBegun) return void this.#pending.push({ kind: "command", name, statement: undefined });
    const text = [this.#name, name, ...argumentTexts(name, wordsOf(command).slice(1))].join(" ");
    if (isSubscriptionChange(name)) {
      this.#pending.push({ kind: "subscription", change: subscriptionChangeOf(name, command) });
      return { text };
    }
    const statement = { head: `${this.#name} ${name}` };
    this.#pending.push({ kind: "command", name, statement });
    return { text, statement };
  }

  #answered(reply: RedisMessage): Words | undefined {
    const [request] = this.#pending;
    if (request?.kind === "subscription" && confirms(reply, request.change)) {
      const isLast = this.#subscriptions.noteConfirmation(reply, request.change);
      if (isLast) this.#pending.shift();
      return undefined;
    }
    if (request === undefined || this.#subscriptions.isPush(reply))
      return { text: `${this.#name} gets ${replyText(reply)}` };
    this.#pending.shift();
    // The server has refused the change, or has queued it in a transaction.
    if (request.kind === "subscription") return { text: `${this.#name} ${request.change.name} → ${replyText(reply)}` };
    this.#subscriptions.noteReply(request.name, reply);
    return request.statement && { text: replyText(reply), statement: request.statement };
  }
}
