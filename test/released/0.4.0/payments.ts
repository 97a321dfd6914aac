import {
  type AnyScenario,
  integer,
  type Links,
  type Module,
  type NodeId,
  network,
  type Port,
  processNames,
  properties,
  property,
  scenario,
  stack,
  toggle,
} from "quorate";

interface Payments extends Port {
  readonly requests: { readonly pay: (amount: number) => void };
  readonly indications: {
    readonly charged: (payer: NodeId, order: number, amount: number) => void;
    readonly paid: (order: number) => void;
  };
}

export type Message =
  | { readonly kind: "pay"; readonly order: number; readonly amount: number }
  | { readonly kind: "receipt"; readonly order: number };

export interface State {
  orders: number;
  pending: Message | null;
}

const bank: NodeId = 0;

const payer = (
  deduplicates: boolean,
): Module<{
  provides: Payments;
  uses: { links: Links<Message> };
  state: State;
  disk: { charges: readonly string[] };
  timers: { retry: [] };
}> => ({
  name: "payments",
  source: "a lecture",
  disk: { charges: [] },
  init: () => ({ orders: 0, pending: null }),
  upon: {
    request: {
      pay(s, io, amount) {
        s.pending = { kind: "pay", order: 100 * io.incarnation + ++s.orders, amount };
        io.links.send(bank, s.pending);
        io.timers.retry.set({ from: 100, to: 200 });
      },
    },
    links: {
      deliver(s, io, from, message) {
        const { order } = message;
        if (message.kind === "receipt") {
          if (s.pending?.order !== order) return;
          s.pending = null;
          io.timers.retry.cancel();
          return io.up.paid(order);
        }
        const charges = io.disk.charges.value;
        if (!deduplicates || !charges.includes(`${from}/${order}`)) {
          io.disk.charges.set([...charges, `${from}/${order}`]);
          io.up.charged(from, order, message.amount);
        }
        io.links.send(from, { kind: "receipt", order });
      },
    },
    timer: {
      retry(s, io) {
        io.links.send(bank, s.pending!);
        io.timers.retry.set({ from: 100, to: 200 });
      },
    },
  },
});

const once = property<{ readonly charges: Set<string> }>({
  id: "Once",
  kind: "safety",
  text: "No order is charged twice.",
  init: () => ({ charges: new Set() }),
  on({ charges }, { kind, name, args, event }, report) {
    if (kind !== "indication" || name !== "charged") return;
    const key = `${args[0]}/${args[1]}`;
    report.premise();
    if (charges.has(key)) report.violated(`order ${args[1]} is charged twice`, event);
    charges.add(key);
  },
});

const amount = property<{ readonly amounts: Set<unknown> }>({
  id: "Amount",
  kind: "safety",
  text: "Only a requested amount is charged.",
  init: () => ({ amounts: new Set() }),
  on({ amounts }, { kind, name, args, event }, report) {
    if (kind === "request") amounts.add(args[0]);
    if (kind !== "indication" || name !== "charged") return;
    report.premise();
    if (!amounts.has(args[2])) report.violated(`${args[2]} is charged, but was never requested`, event);
  },
});

const receipt = property<{ readonly waiting: Set<NodeId> }>({
  id: "Receipt",
  kind: "liveness",
  text: "A payer that stays up gets a receipt.",
  init: () => ({ waiting: new Set() }),
  on({ waiting }, { kind, name, node }, report) {
    if (kind === "crash" || name === "paid") waiting.delete(node);
    if (kind !== "request") return;
    report.premise();
    waiting.add(node);
  },
  pending: ({ waiting }) => (waiting.size === 0 ? null : `process ${processNames(...waiting)} has no receipt`),
});

export const payments: AnyScenario = scenario({
  id: "lecture/payments",
  title: "Payments with retries",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {
    payers: integer("payers", 2, 1, 3),
    deduplicates: toggle("the bank recognizes a retry", true),
  },
  labels: { receipt: "receipt #{order}" },
  setup: ({ payers, deduplicates }) => ({
    processes: ["bank", "ann", "bob", "cy"]
      .slice(0, payers + 1)
      .map((name) => ({ name, stack: stack(payer(deduplicates), { links: network() }) })),
    workload: () => [{ node: 1, calls: [{ request: "pay", args: [5], until: ["paid"] }] }],
    properties: properties(once, amount, receipt),
  }),
});
