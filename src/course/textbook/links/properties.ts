import { describe } from "../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../tools/checkers/properties/property.ts";

/** One sent message: sender, receiver, content, and its events. */
interface Sent {
  readonly from: number;
  readonly to: number;
  readonly message: string;
  readonly event: number;
}

interface Deliveries {
  readonly sent: Sent[];
  readonly delivered: Map<string, number>;
}

const keyOf = (message: unknown): string => describe(message, 10_000);
const wayOf = (from: number, to: number, message: string): string => `${from}>${to} ${message}`;

/** Messages are identified by content: a scenario sends each message once. */
const remember = (sent: Sent[], from: number, event: number, args: readonly unknown[]): void => {
  sent.push({ from, to: args[0] as number, message: keyOf(args[1]), event });
};

/**
 * Reliable delivery: a message sent by a correct process to a correct process is delivered (PL1; the book also calls it
 * SL1 and AL1). If processes recover, it only applies to senders that don't crash after sending (LPL1): from outside,
 * it is unknown whether a crashed sender had sent the message. Cachin, Guerraoui, Rodrigues 2011, modules 2.3 and 2.4.
 */
export const reliableDelivery = (id: string): AnyProperty =>
  property<{ readonly owed: Map<string, Sent> }>({
    id,
    kind: "liveness",
    text: "If a correct process sends a message to a correct process, the latter eventually delivers it.",
    init: () => ({ owed: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "request" && name === "send") {
        report.premise();
        const way = wayOf(node, args[0] as number, keyOf(args[1]));
        s.owed.set(way, { from: node, to: args[0] as number, message: keyOf(args[1]), event });
      } else if (kind === "indication" && name === "deliver")
        s.owed.delete(wayOf(args[0] as number, node, keyOf(args[1])));
      else if (kind === "crash") for (const [way, { from }] of s.owed) if (from === node) s.owed.delete(way);
    },
    pending(s, { correct }) {
      for (const { from, to, message, event } of s.owed.values()) {
        if (correct.includes(from) && correct.includes(to))
          return `process ${to} never delivers ${message}, which process ${from} sent in event ${event}`;
      }
      return null;
    },
  });

/**
 * No duplication: no message is delivered more than once (PL2). With `perIncarnation`, once per incarnation of the
 * receiver.
 */
export const noDuplication = (id: string, perIncarnation = false): AnyProperty =>
  property<Deliveries>({
    id,
    kind: "safety",
    text: "No message is delivered by a process more than once.",
    init: () => ({ sent: [], delivered: new Map() }),
    on(s, { kind, node, incarnation, event, name, args }, report) {
      if (kind !== "indication" || name !== "deliver") return;
      report.premise();
      const way = `${perIncarnation ? incarnation : 0}:${wayOf(args[0] as number, node, keyOf(args[1]))}`;
      const before = s.delivered.get(way);
      if (before !== undefined)
        report.violated(
          `process ${node} delivers ${keyOf(args[1])} from process ${String(args[0])} twice`,
          before,
          event,
        );
      s.delivered.set(way, event);
    },
  });

/** No creation: a message delivered with a sender was sent by that sender (PL3, AL3 "authenticity"). */
export const noCreation = (
  id: string,
  text = "If a process delivers a message with sender p, then p sent it to that process.",
): AnyProperty =>
  property<Deliveries>({
    id,
    kind: "safety",
    text,
    init: () => ({ sent: [], delivered: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "request" && name === "send") remember(s.sent, node, event, args);
      if (kind !== "indication" || name !== "deliver") return;
      report.premise();
      const message = keyOf(args[1]);
      if (!s.sent.some((sent) => sent.from === args[0] && sent.to === node && sent.message === message)) {
        report.violated(
          `process ${node} delivers ${message} from process ${String(args[0])}, which never sent it`,
          event,
        );
      }
    },
  });

/** How often each message was sent and delivered between two processes. */
interface Traffic {
  readonly sent: Map<string, Sent>;
  readonly sends: Map<string, number>;
  readonly deliveries: Map<string, number>;
}

const raise = (counts: Map<string, number>, way: string): number => {
  const count = (counts.get(way) ?? 0) + 1;
  counts.set(way, count);
  return count;
};

const countTraffic = (s: Traffic, { kind, node, event, name, args }: PropertyEvent): string | null => {
  const peer = args[0] as number;
  if (kind === "request" && name === "send") {
    const way = wayOf(node, peer, keyOf(args[1]));
    s.sent.set(way, { from: node, to: peer, message: keyOf(args[1]), event });
    raise(s.sends, way);
    return way;
  }
  if (kind !== "indication" || name !== "deliver") return null;
  const way = wayOf(peer, node, keyOf(args[1]));
  raise(s.deliveries, way);
  return way;
};

const noTraffic = (): Traffic => ({ sent: new Map(), sends: new Map(), deliveries: new Map() });

/**
 * Fair loss (FLL1): a message that is sent infinitely often is delivered infinitely often. A finite run can only check
 * that at least one of `sendsMax` copies is delivered, which detects a network that drops everything. Cachin,
 * Guerraoui, Rodrigues 2011, module 2.1.
 */
export const fairLoss = (id: string, sendsMax: number): AnyProperty =>
  property<Traffic>({
    id,
    kind: "liveness",
    text: `If a correct process sends a message to a correct process over and over again, it is delivered over and over again (here at least once in ${sendsMax} times).`,
    init: noTraffic,
    on(s, observed, report) {
      const way = countTraffic(s, observed);
      if (way !== null && s.sends.get(way) === sendsMax) report.premise();
    },
    pending(s, { correct }) {
      for (const [way, { from, to, message }] of s.sent) {
        const sends = s.sends.get(way) ?? 0;
        const deliveries = s.deliveries.get(way) ?? 0;
        if (correct.includes(from) && correct.includes(to) && deliveries < Math.floor(sends / sendsMax))
          return `process ${from} sends ${message} to process ${to} ${sends} times, and it comes ${deliveries} times`;
      }
      return null;
    },
  });

/** Finite duplication (FLL2): each sent copy is delivered at most `copiesMax` times. */
export const finiteDuplication = (id: string, copiesMax: number): AnyProperty =>
  property<Traffic>({
    id,
    kind: "safety",
    text: `A message that is sent finitely often is delivered finitely often (here at most ${copiesMax} times a send).`,
    init: noTraffic,
    on(s, observed, report) {
      const way = countTraffic(s, observed);
      if (way === null || observed.kind !== "indication") return;
      report.premise();
      const sends = s.sends.get(way) ?? 0;
      const deliveries = s.deliveries.get(way) ?? 0;
      if (deliveries > copiesMax * sends)
        report.violated(`${way} was sent ${sends} times and comes the ${deliveries}th time`, observed.event);
    },
  });

/**
 * Stubborn delivery (SL1): a message that a correct process sends once to a correct process is delivered infinitely
 * often. A finite run can only check a minimum number of deliveries. Cachin, Guerraoui, Rodrigues 2011, module 2.2.
 */
export const stubbornDelivery = (id: string, deliveriesMin: number): AnyProperty =>
  property<Traffic>({
    id,
    kind: "liveness",
    text: `If a correct process sends a message once to a correct process, the latter delivers it forever (here at least ${deliveriesMin} times).`,
    init: noTraffic,
    on(s, observed, report) {
      if (countTraffic(s, observed) !== null && observed.kind === "request") report.premise();
    },
    pending(s, { correct }) {
      for (const [way, { from, to, message }] of s.sent) {
        const deliveries = s.deliveries.get(way) ?? 0;
        if (correct.includes(from) && correct.includes(to) && deliveries < deliveriesMin)
          return `process ${to} delivers ${message} of process ${from} ${deliveries} times and then no more`;
      }
      return null;
    },
  });

interface Ordered {
  readonly sent: Map<string, { readonly message: string; readonly incarnation: number }[]>;
  /** By pair of processes: the messages delivered in the receiver's current incarnation. */
  readonly delivered: Map<string, string[]>;
}

/** The message that should have been delivered before `message` and wasn't, or null. */
const overtaken = (
  sent: readonly { readonly message: string; readonly incarnation: number }[],
  delivered: readonly string[],
  message: string,
): string | null => {
  const at = sent.findIndex((each) => each.message === message);
  if (at < 0) return null;
  // Messages from earlier incarnations of the sender may be lost with it; those of the current one must not be missing.
  const missing = sent
    .slice(0, at)
    .find((each) => each.incarnation === sent[at]!.incarnation && !delivered.includes(each.message));
  const later = sent.slice(at + 1).find((each) => delivered.includes(each.message));
  if (missing !== undefined) return `before ${missing.message}, which was sent earlier`;
  return later === undefined ? null : `after ${later.message}, which was sent later`;
};

/**
 * FIFO delivery (FPL4): messages of one sender are delivered in the order in which they were sent. With
 * `perIncarnation`, a receiver that recovers receives everything again from the start, and the order holds in each
 * incarnation. Cachin, Guerraoui, Rodrigues 2011, module 2.11.
 */
export const fifoDelivery = (id: string, perIncarnation = false): AnyProperty =>
  property<Ordered>({
    id,
    kind: "safety",
    text: "If a process sends m1 before m2 to the same process, the latter does not deliver m2 unless it delivered m1.",
    init: () => ({ sent: new Map(), delivered: new Map() }),
    on(s, { kind, node, incarnation, event, name, args }, report) {
      const peer = args[0] as number;
      if (kind === "request" && name === "send") {
        const way = `${node}>${peer}`;
        s.sent.set(way, [...(s.sent.get(way) ?? []), { message: keyOf(args[1]), incarnation }]);
      }
      if (kind !== "indication" || name !== "deliver") return;
      const way = `${peer}>${node}`;
      const life = `${perIncarnation ? incarnation : 0}:${way}`;
      const delivered = s.delivered.get(life) ?? [];
      const message = keyOf(args[1]);
      if (delivered.length > 0) report.premise();
      const other = overtaken(s.sent.get(way) ?? [], delivered, message);
      if (other !== null) report.violated(`process ${node} delivers ${message} of process ${peer} ${other}`, event);
      s.delivered.set(life, [...delivered, message]);
    },
  });

/**
 * Deliveries survive a recovery (LOG1): the deliveries after a recovery start with all earlier ones, in the same order.
 */
export const survivesRecovery = (id: string): AnyProperty =>
  property<{ readonly before: Map<number, string[]>; readonly now: Map<number, string[]> }>({
    id,
    kind: "safety",
    text: "After a recovery, a process first delivers again all that it delivered before, in the same order.",
    init: () => ({ before: new Map(), now: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "recover") {
        const before = s.before.get(node) ?? [];
        const now = s.now.get(node) ?? [];
        if (now.length > before.length) s.before.set(node, now);
        s.now.set(node, []);
      }
      if (kind !== "indication" || name !== "deliver") return;
      const before = s.before.get(node) ?? [];
      const now = [...(s.now.get(node) ?? []), `${keyOf(args[1])} of process ${String(args[0])}`];
      s.now.set(node, now);
      const owed = before[now.length - 1];
      if (owed === undefined) return;
      report.premise();
      if (owed !== now.at(-1))
        report.violated(`process ${node} recovers and delivers ${now.at(-1)!} where it had delivered ${owed}`, event);
    },
  });

/**
 * Quiescence (QUI1): a correct sender eventually stops retransmitting to correct receivers. The property reads the list
 * `list` in the state of the module at `path`; its entries have a receiver `to`. Aguilera, Chen, Toueg 1997.
 */
export const quiescence = (id: string, path: string, list: string): AnyProperty =>
  property<{ readonly nodes: readonly number[]; readonly open: Map<number, readonly number[]> }>({
    id,
    kind: "liveness",
    text: "Once its user makes no more requests, a correct process eventually stops sending to correct processes.",
    init: ({ nodes }) => ({ nodes, open: new Map() }),
    inspect(s, look, report) {
      for (const node of s.nodes) {
        const state = look.state(node, path) as
          | { readonly [name: string]: readonly { readonly to: number }[] }
          | undefined;
        const open = (state?.[list] ?? []).map(({ to }) => to);
        if (open.length > 0) report.premise();
        s.open.set(node, open);
      }
    },
    pending(s, { correct }) {
      for (const node of correct) {
        const to = (s.open.get(node) ?? []).find((receiver) => correct.includes(receiver));
        if (to !== undefined) return `process ${node} goes on sending to process ${to}`;
      }
      return null;
    },
  });
