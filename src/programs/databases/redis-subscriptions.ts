import { type RedisMessage, wordsOf } from "./redis-messages.ts";

/** A command that gets a confirmation for each channel, in place of a reply. */
export interface SubscriptionChange {
  /** Such as `PSUBSCRIBE`. */
  readonly name: string;
  /** The channels that are yet to be confirmed. A command without any ends all subscriptions of its kind. */
  channelsLeft: number;
}

export const isSubscriptionChange = (name: string): boolean => /^[PS]?(?:UN)?SUBSCRIBE$/.test(name);

export const subscriptionChangeOf = (name: string, command: RedisMessage): SubscriptionChange => ({
  name,
  channelsLeft: wordsOf(command).length - 1,
});

const firstWordOf = (message: RedisMessage): string => String(message[1]?.value ?? "").toUpperCase();

/** Whether a message confirms a change that is next to be answered. */
export const confirms = (message: RedisMessage, { name }: SubscriptionChange): boolean =>
  "*>".includes(message[0]!.type) && firstWordOf(message) === name;

/** The state of a connection that tells published messages from replies. */
export class RedisSubscriptions {
  /** By the command that subscribes to them. */
  readonly #channels = new Map<string, Set<string>>();
  #isResp3 = false;

  /** RESP3 marks a push. RESP2 allows a subscriber only one command whose reply is an array, which is PING. */
  isPush(message: RedisMessage): boolean {
    const { type } = message[0]!;
    if (type === ">") return true;
    const isSubscribed = [...this.#channels.values()].some(({ size }) => size > 0);
    return type === "*" && isSubscribed && !this.#isResp3 && firstWordOf(message) !== "PONG";
  }

  /** Returns whether this was the last confirmation of the change. */
  noteConfirmation(confirmation: RedisMessage, change: SubscriptionChange): boolean {
    const subscribing = change.name.replace("UN", "");
    const channels = this.#channels.getOrInsertComputed(subscribing, () => new Set());
    const channel = confirmation[2]!.value.toString("latin1");
    if (change.name === subscribing) channels.add(channel);
    else channels.delete(channel);
    if (change.channelsLeft === 0) return channels.size === 0;
    change.channelsLeft--;
    return change.channelsLeft === 0;
  }

  noteReply(commandName: string, reply: RedisMessage): void {
    const { type } = reply[0]!;
    if (type === "-") return;
    if (commandName === "HELLO") this.#isResp3 = type === "%";
    if (commandName !== "RESET") return;
    this.#isResp3 = false;
    this.#channels.clear();
  }
}
