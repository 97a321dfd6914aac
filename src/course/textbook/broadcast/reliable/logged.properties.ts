import { describe, type EventId, type NodeId } from "../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/properties/property.ts";
import type { LoggedMessage } from "./logged-broadcast.ts";

const keyOf = (origin: NodeId, message: unknown): string => `${describe(message, 10_000)} of process ${origin}`;

const logIn = ({ name, args }: PropertyEvent): readonly string[] | undefined =>
  name === "logged"
    ? (args[0] as readonly LoggedMessage<unknown>[]).map(({ origin, message }) => keyOf(origin, message))
    : undefined;

/** Messages by process. */
type Messages = Map<NodeId, readonly string[]>;

/** Names a message of `due` that a correct process lacks. */
const missing = (due: Messages, logs: Messages, correct: readonly NodeId[], verb: string): string | null => {
  for (const [witness, keys] of due)
    for (const key of keys) {
      const node = correct.find((one) => logs.get(one)?.includes(key) !== true);
      if (node !== undefined) return `process ${witness} ${verb} ${key}, but correct process ${node} never logs it`;
    }
  return null;
};

const validity = (id: string): AnyProperty =>
  property<{ readonly sent: Messages; readonly logs: Messages }>({
    id,
    name: "Validity",
    kind: "liveness",
    text: "If a process broadcasts a message and does not crash afterwards, every correct process eventually logs it.",
    init: () => ({ sent: new Map(), logs: new Map() }),
    on({ sent, logs }, event, report) {
      const { kind, name, node, args } = event;
      const log = logIn(event);
      if (log !== undefined) logs.set(node, log);
      else if (kind === "crash") sent.delete(node);
      else if (name === "broadcast") {
        report.premise();
        sent.set(node, [...(sent.get(node) ?? []), keyOf(node, args[0])]);
      }
    },
    pending: ({ sent, logs }, { correct }) => missing(sent, logs, correct, "broadcasts"),
  });

const noDuplication = (id: string): AnyProperty =>
  property<Messages>({
    id,
    name: "No duplication",
    kind: "safety",
    text: "A process logs a message at most once, and keeps it across restarts.",
    init: () => new Map(),
    on(logs, event, report) {
      const log = logIn(event);
      if (log === undefined) return;
      report.premise();
      const twice = log.find((key, at) => log.indexOf(key) < at);
      const lost = logs.get(event.node)?.find((key) => !log.includes(key));
      if (twice !== undefined) report.violated(`process ${event.node} logs ${twice} twice`, event.event);
      if (lost !== undefined) report.violated(`process ${event.node} forgets that it delivered ${lost}`, event.event);
      logs.set(event.node, log);
    },
  });

const noCreation = (id: string): AnyProperty =>
  property<Set<string>>({
    id,
    name: "No creation",
    kind: "safety",
    text: "If a process logs a message with sender s, then s broadcast it before.",
    init: () => new Set(),
    on(sent, event, report) {
      if (event.name === "broadcast") sent.add(keyOf(event.node, event.args[0]));
      for (const key of logIn(event) ?? []) {
        report.premise();
        if (!sent.has(key)) report.violated(`process ${event.node} logs ${key}, which never broadcast it`, event.event);
      }
    },
  });

/**
 * The book assumes that message ids are unique. Filtering duplicates and counting acknowledgements both depend on that.
 */
const uniqueIds: AnyProperty = property<Map<string, { readonly key: string; readonly event: EventId }>>({
  id: "LID",
  name: "Unique ids",
  kind: "safety",
  text: "No two logged messages have the same id.",
  init: () => new Map(),
  on(known, { name, args, event }, report) {
    if (name !== "logged") return;
    for (const { id, origin, message } of args[0] as readonly LoggedMessage<unknown>[]) {
      const key = keyOf(origin, message);
      const first = known.get(id) ?? { key, event };
      known.set(id, first);
      report.premise();
      if (first.key !== key)
        report.violated(`the id ${id} stands for both ${first.key} and ${key}`, first.event, event);
    }
  },
});

/** LURB4. Cachin, Guerraoui, Rodrigues 2011, module 3.6. */
export const loggedUniformAgreement: AnyProperty = property<Messages>({
  id: "LURB4",
  name: "Uniform agreement",
  kind: "liveness",
  text: "If any process logs a message, every correct process eventually logs it.",
  init: () => new Map(),
  on(logs, event, report) {
    const log = logIn(event);
    if (log === undefined || log.length === 0) return;
    report.premise();
    logs.set(event.node, log);
  },
  pending: (logs, { correct }) => missing(logs, logs, correct, "logs"),
});

/** The properties of every logged broadcast. Cachin, Guerraoui, Rodrigues 2011, module 3.5. */
export const loggedBroadcastProperties = (prefix: string): readonly AnyProperty[] => [
  validity(`${prefix}1`),
  noDuplication(`${prefix}2`),
  noCreation(`${prefix}3`),
  uniqueIds,
];
