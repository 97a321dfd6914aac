import { type EventId, equal, type IO, type Module, type NodeId, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { Coordinator } from "../../../../service/store/coordinator/coordinator-port.ts";
import type { ChangesRequest, StoreEvent } from "../../../../service/store/index.ts";
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import { spelledOut } from "../../../../tools/checkers/output-difference.ts";
import { type AnyScenario, type Call, type Draw, integer, scenario } from "../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { weakest } from "../../replication/replicate.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import { type CoordinationRules, coordinationSetup, coordinatorIgnored } from "./cluster.ts";
import { requestsEnd } from "./observations.ts";

type Options = Pick<ChangesRequest, "previous" | "only">;

type Spec = {
  provides: {
    readonly requests: {
      /** Starts a watch. Watches are numbered from 0, and the first must have no options. */
      readonly watch: (options: Options) => void;
      /** Puts and deletes keys in one transaction, and waits until all of the client's watches have its revision. */
      readonly change: (puts: readonly string[], deletions: readonly string[], value: string) => void;
    };
    readonly indications: {
      readonly seen: (watch: number, events: readonly StoreEvent[], until: number) => void;
      readonly done: () => void;
    };
  };
  uses: { coordinator: Coordinator };
  /** `reached` has the revision of each watch. */
  state: { reached: number[]; commands: number; awaited: number | null };
};

/** Commands and watches share the coordinator's ids. */
const watchesMax = 3;

const endIfSeen = (s: Spec["state"], io: IO<Spec>): void => {
  if (s.awaited === null || Math.min(...s.reached) < s.awaited) return;
  s.awaited = null;
  io.up.done();
};

const advance = (s: Spec["state"], io: IO<Spec>, id: number, events: readonly StoreEvent[], until: number): void => {
  s.reached[id - 1] = until;
  io.up.seen(id - 1, events, until);
  endIfSeen(s, io);
};

const watcher: Module<Spec> = {
  name: "client with several watches",
  source: "the contract",
  init: () => ({ reached: [], commands: 0, awaited: null }),
  upon: {
    request: {
      watch(s, io, options) {
        io.coordinator.watch(s.reached.push(1), { kind: "changes", keys: prefixKeys("a"), after: 1, ...options });
        io.up.done();
      },
      change(s, io, puts, deletions, value) {
        const success = [
          ...puts.map((key) => ({ kind: "put", key, value }) as const),
          ...deletions.map((key) => ({ kind: "delete", key }) as const),
        ];
        io.coordinator.execute(watchesMax + ++s.commands, { kind: "transaction", compare: [], success, failure: [] });
      },
    },
    coordinator: {
      ...coordinatorIgnored,
      outcome(s, io, _id, outcome) {
        s.awaited = outcome.kind === "answer" ? outcome.answer.revision : 0;
        if (Math.min(...s.reached) < s.awaited) io.coordinator.askProgress();
        endIfSeen(s, io);
      },
      changed: advance,
      progressed(s, io, ids, until) {
        for (const id of ids) advance(s, io, id, [], until);
      },
    },
  },
};

interface Watched {
  readonly options: Options;
  readonly events: StoreEvent[];
  until: number;
  event: EventId;
}

/** The events that a watch with options must get, given those of a watch without any. */
const expectedOf = (plain: readonly StoreEvent[], { previous, only }: Options): readonly StoreEvent[] =>
  plain
    .map((event, at) => {
      const before = plain.slice(0, at).findLast(({ key }) => key === event.key);
      return previous === true ? { ...event, previous: before?.entry ?? null } : event;
    })
    .filter(({ entry }) => only !== (entry === null ? "put" : "delete"));

const firstDifference = (plain: Watched, other: Watched): string | undefined => {
  const isDue = ({ revision }: StoreEvent): boolean => revision <= Math.min(plain.until, other.until);
  const expected = expectedOf(plain.events, other.options).filter(isDue);
  const got = other.events.filter(isDue);
  const at = [...expected, ...got].findIndex((_, place) => !equal(expected[place], got[place]));
  if (at < 0) return undefined;
  const textOf = (event: StoreEvent | undefined): string =>
    event === undefined ? "nothing" : `(${spelledOut(event)})`;
  return `the watch with the options (${spelledOut(other.options)}) gets ${textOf(got[at])} instead of ${textOf(expected[at])}`;
};

/** `service/watch` checks watches without options, so such a watch serves as the reference here. */
const optionsApply: AnyProperty = property<Map<NodeId, Watched[]>>({
  id: "WATCH8",
  name: "Options",
  kind: "safety",
  text: "A filter omits exactly the events of the other kind, and a previous entry is that of the key's last event.",
  init: () => new Map(),
  on(clients, { name, node, args, event }, report) {
    const watches = clients.get(node) ?? [];
    if (name === "watch") clients.set(node, [...watches, { options: args[0] as Options, events: [], until: 1, event }]);
    if (name !== "seen") return;
    const [watch, events, until] = args as [number, readonly StoreEvent[], number];
    watches[watch]!.events.push(...events);
    Object.assign(watches[watch]!, { until, event });
    if (watch > 0 && events.length > 0) report.premise();
    const [plain, ...others] = watches as [Watched, ...Watched[]];
    for (const other of others) {
      const difference = firstDifference(plain, other);
      if (difference !== undefined) report.violated(difference, plain.event, other.event);
    }
  },
});

const allOptions: readonly Options[] = [
  { previous: true },
  { only: "put" },
  { only: "delete" },
  { previous: true, only: "put" },
  { previous: true, only: "delete" },
];

const drawCalls = (draw: Draw, client: number, changes: number): readonly Call[] => [
  ...Array.from({ length: watchesMax }, (_, watch) => ({
    request: "watch",
    args: [watch === 0 ? {} : draw.pick("options", allOptions)],
    // A watch that starts late reads the history, and one that starts early is served as the changes happen.
    afterMs: draw.pause("pause", 200),
    until: ["done"],
  })),
  ...Array.from({ length: changes }, (_, call) => ({
    request: "change",
    args: [
      ...draw.pick("keys", [
        [["a1"], []],
        [["a1", "a2"], []],
        [["a1", "b"], ["a2"]],
        [["a2"], ["a1"]],
        [[], ["a1", "a2"]],
      ]),
      `${client}.${call + 1}`,
    ],
    afterMs: draw.pause("pause", 100),
    until: ["done"],
  })),
];

export const watchOptionsScenario: AnyScenario = scenario({
  id: "service/watch-options",
  title: "Watches with previous values and filters, across crashes and partitions",
  about:
    "Each client watches the same keys three times: once without options, and twice with a filter, previous values or both. The three watches must agree, also when they resume at another replica in the middle of a revision.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 2, 1, 10),
    calls: integer("transactions of each client", 4, 1, 30),
  },
  setup: ({ replicas, clients, calls }, _model, rules: Partial<CoordinationRules>, settings) =>
    coordinationSetup(rules, {
      replicas,
      clients,
      slowdown: slowdownOf(settings),
      workMs: 300 * calls,
      // The history keeps every change, because a compaction may drop previous entries.
      limits: { retention: { revisions: 1_000 } },
      clientOn: (store) => stack(watcher, { coordinator: stack(coordinator(rules), { store }) }),
      calls: (draw, client) => drawCalls(draw, client, calls),
      properties: [
        optionsApply,
        requestsEnd("WATCH6", "Progress", "A watch eventually reaches the revision of each write of its client."),
      ],
    }),
});
