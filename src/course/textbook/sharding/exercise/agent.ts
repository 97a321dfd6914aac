// The exercise puts this module on top of the hand-in at every client and server. It carries out the controller's orders.
//
// A group must be shut down as soon as all groups are ready, but faults can only be planned for fixed times. So the hand-in
// is the only member of a family, and forgetting it removes its state, its timers and its disk. A message reaches only the
// member with the same key, so clients need the family too.
import {
  type AnyBound,
  type Bound,
  type Channel,
  type IO,
  type Many,
  type Module,
  many,
  type Port,
  stack,
} from "../../../../model/index.ts";
import { type Configuration, controllerId } from "./cluster.ts";
import { type Announcement, controlChannel, type Order, type Status } from "./controller.ts";

interface Calls {
  readonly get: (key: string) => void;
  readonly put: (key: string, value: string) => void;
  readonly append: (key: string, text: string) => void;
}

interface Indications {
  readonly result: (value: string) => void;
  readonly ready: (number: number) => void;
}

/** The ports of the client and of the server together. */
interface HandIn extends Port {
  readonly requests: Calls & { readonly configure: (configuration: Configuration) => void };
  readonly indications: Indications;
}

interface Agent extends Port {
  readonly requests: Calls & { readonly awaitFinish: () => void };
  readonly indications: Indications & { readonly finished: () => void; readonly shutDown: () => void };
}

interface Spec {
  provides: Agent;
  uses: { store: Many<HandIn>; controller: Channel<Status, Announcement> };
  state: { awaitsFinish: boolean };
  disk: { orders: readonly Order[]; ready: number };
}

const carryOut = (io: IO<Spec>, order: Order): void => {
  if (order.kind === "configuration") io.store(0).configure(order.configuration);
  if (order.kind !== "shut down" || !order.servers.includes(io.self)) return;
  io.store.forget(1);
  io.up.shutDown();
};

const report = (io: IO<Spec>): void =>
  io.controller.send(controllerId, {
    kind: "status",
    received: io.disk.orders.value.length,
    ready: io.disk.ready.value,
  });

const agent = (first: Configuration): Module<Spec> => ({
  name: "agent",
  source: "the exercise",
  disk: { orders: [], ready: 1 },
  init: () => ({ awaitsFinish: false }),
  start(_s, io) {
    // A crash may have kept the write and lost the indication.
    if (io.disk.ready.value > 1) io.up.ready(io.disk.ready.value);
    io.store(0).configure(first);
    for (const order of io.disk.orders.value) carryOut(io, order);
  },
  whenever(s, io) {
    if (!s.awaitsFinish || io.disk.orders.value.at(-1)?.kind !== "finish") return;
    s.awaitsFinish = false;
    io.up.finished();
  },
  upon: {
    request: {
      get: (_s, io, key) => io.store(0).get(key),
      put: (_s, io, key, value) => io.store(0).put(key, value),
      append: (_s, io, key, text) => io.store(0).append(key, text),
      awaitFinish(s) {
        s.awaitsFinish = true;
      },
    },
    store: {
      result: (_s, io, _member, value) => io.up.result(value),
      ready(_s, io, _member, number) {
        // A hand-in may repeat the indication in every step, which would fill the diagrams.
        if (!Number.isSafeInteger(number) || number <= io.disk.ready.value) return;
        io.disk.ready.set(number);
        io.up.ready(number);
        report(io);
      },
    },
    controller: {
      deliver(_s, io, _from, { first: position, orders }) {
        const fresh = orders.slice(io.disk.orders.value.length - position);
        if (fresh.length > 0) io.disk.orders.set([...io.disk.orders.value, ...fresh]);
        for (const order of fresh) carryOut(io, order);
        report(io);
      },
    },
  },
});

/** A client or a server that gets `first` when it starts, and the later configurations from the controller. */
export const withAgent = (handIn: AnyBound, first: Configuration): AnyBound =>
  stack(agent(first), { store: many(handIn as Bound<HandIn>), controller: controlChannel.callee });
