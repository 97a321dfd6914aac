import type { IO, Links, Many, Module, NodeId, Port } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";
import type { Relayed } from "../broadcast/reliable/eager-reliable-broadcast.ts";
import type { Consensus } from "../consensus/consensus.ts";
import type { PerfectFailureDetector } from "../detectors/failure-detector.ts";
import type { GroupMembership } from "./group-membership.ts";

/**
 * Reliable broadcast whose deliveries are ordered with the views. A sender delivers its own message at the moment when
 * it sends it. During a view change, it holds the message back until the next view.
 */
export interface ViewSynchronous<M> extends Port {
  readonly requests: Broadcast<M>["requests"];
  readonly indications: Broadcast<M>["indications"] & GroupMembership["indications"];
}

/** What consensus decides: the next members, and the messages that belong to the old view. */
export interface NextView<M> {
  readonly members: readonly NodeId[];
  readonly messages: readonly Relayed<M>[];
}

/**
 * A `data` message carries one new message. A `flush` carries all messages that its sender has delivered in the view.
 */
interface ViewMessage<M> {
  readonly kind: "data" | "flush";
  readonly view: number;
  readonly messages: readonly Relayed<M>[];
}

/** The rules that known bugs change. */
export interface ViewSynchronyRules {
  /** A message from a later view waits until this process has installed that view. */
  readonly isViewReached: (sentIn: number, installed: number) => boolean;
  /** After its flush a process sends nothing in the old view, because the decision would not include it. */
  readonly maySendInView: (hasFlushed: boolean) => boolean;
  /** Before it installs a view, a process delivers what other survivors have delivered in the old one. */
  readonly completesOldView: () => boolean;
}

const viewSynchronyRules: ViewSynchronyRules = {
  isViewReached: (sentIn, installed) => sentIn <= installed,
  maySendInView: (hasFlushed) => !hasFlushed,
  completesOldView: () => true,
};

interface CurrentView<M> {
  readonly id: number;
  readonly members: readonly NodeId[];
  phase: "open" | "flushed" | "proposed";
  delivered: readonly Relayed<M>[];
  readonly flushes: Map<NodeId, readonly Relayed<M>[]>;
}

interface ViewSynchrony<M> {
  provides: ViewSynchronous<M>;
  uses: { links: Links<ViewMessage<M>>; detector: PerfectFailureDetector; consensus: Many<Consensus<NextView<M>>> };
  state: {
    view: CurrentView<M>;
    crashed: NodeId[];
    sent: number;
    outbox: M[];
    inbox: (ViewMessage<M> & { readonly from: NodeId })[];
    decided: Map<number, NextView<M>>;
  };
}

type State<M> = ViewSynchrony<M>["state"];
type Io<M> = IO<ViewSynchrony<M>>;

const newView = <M>(id: number, members: readonly NodeId[]): CurrentView<M> => ({
  id,
  members,
  phase: "open",
  delivered: [],
  flushes: new Map(),
});

const nameOf = ({ origin, sequence }: Relayed<unknown>): string => `${origin} ${sequence}`;

const deliverOnce = <M>({ view }: State<M>, io: Io<M>, messages: readonly Relayed<M>[]): void => {
  for (const one of messages) {
    if (view.delivered.some((other) => nameOf(other) === nameOf(one))) continue;
    view.delivered = [...view.delivered, one];
    io.up.deliver(one.origin, one.message);
  }
};

const sendToView = <M>(
  { view }: State<M>,
  io: Io<M>,
  kind: "data" | "flush",
  messages: readonly Relayed<M>[],
): void => {
  for (const member of view.members) if (member !== io.self) io.links.send(member, { kind, view: view.id, messages });
};

const installDecided = <M>(s: State<M>, io: Io<M>, { completesOldView }: ViewSynchronyRules): void => {
  for (let id = s.view.id + 1; s.decided.has(id) && s.view.members.includes(io.self); id++) {
    const { members, messages } = s.decided.get(id)!;
    s.decided.delete(id);
    if (completesOldView()) deliverOnce(s, io, messages);
    s.view = newView(id, members);
    io.up.view(id, members);
  }
};

const readInbox = <M>(s: State<M>, io: Io<M>, { isViewReached }: ViewSynchronyRules): void => {
  for (const received of s.inbox.splice(0)) {
    const { kind, view, from, messages } = received;
    if (!isViewReached(view, s.view.id)) s.inbox.push(received);
    else if (view < s.view.id) io.note("belongs to an earlier view");
    else if (kind === "flush") s.view.flushes.set(from, messages);
    else if (s.view.phase === "open" || view > s.view.id) deliverOnce(s, io, messages);
  }
};

const changeView = <M>(s: State<M>, io: Io<M>): void => {
  const { view } = s;
  const members = view.members.filter((node) => !s.crashed.includes(node));
  if (view.phase === "open" && (members.length < view.members.length || view.flushes.size > 0)) {
    view.phase = "flushed";
    view.flushes.set(io.self, view.delivered);
    sendToView(s, io, "flush", view.delivered);
  }
  if (view.phase !== "flushed" || members.length === view.members.length) return;
  if (!members.every((node) => view.flushes.has(node))) return;
  view.phase = "proposed";
  const union = new Map([...view.flushes.values()].flat().map((one) => [nameOf(one), one]));
  io.consensus(view.id + 1).propose({ members, messages: [...union.values()] });
};

/**
 * View synchrony by a flush: after a crash, the survivors stop sending and exchange what they have delivered. Consensus
 * decides the next view together with the messages of the old one.
 *
 * Source: Birman and Joseph 1987, Exploiting Virtual Synchrony; Cachin, Guerraoui, Rodrigues 2011, section 6.8.
 */
export const viewSynchrony = <M>(
  options: { readonly rules?: Partial<ViewSynchronyRules> } = {},
): Module<ViewSynchrony<M>> => {
  const rules = { ...viewSynchronyRules, ...options.rules };
  return {
    name: "view synchrony",
    source: "Birman and Joseph 1987; Cachin, Guerraoui, Rodrigues 2011, section 6.8",
    init: ({ nodes }) => ({
      view: newView(0, [...nodes]),
      crashed: [],
      sent: 0,
      outbox: [],
      inbox: [],
      decided: new Map(),
    }),
    upon: {
      request: { broadcast: (s, _io, message) => void s.outbox.push(message) },
      links: { deliver: (s, _io, from, message) => void s.inbox.push({ ...message, from }) },
      detector: { crash: (s, _io, node) => void s.crashed.push(node) },
      consensus: { decide: (s, _io, id, next) => void s.decided.set(id, next) },
    },
    whenever(s, io) {
      installDecided(s, io, rules);
      // A process that was excluded by mistake must behave as if it had crashed.
      if (!s.view.members.includes(io.self)) return;
      readInbox(s, io, rules);
      while (s.outbox.length > 0 && rules.maySendInView(s.view.phase !== "open")) {
        const messages = [{ origin: io.self, sequence: s.sent++, message: s.outbox.shift()! }];
        deliverOnce(s, io, messages);
        sendToView(s, io, "data", messages);
      }
      changeView(s, io);
    },
  };
};
