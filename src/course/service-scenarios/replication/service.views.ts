import type { NodeId } from "../../../model/index.ts";
import type { ServiceData } from "../../../service/replication/apply/service-snapshot.ts";
import type { ClientState } from "../../../service/replication/client/client-state.ts";
import { commandsOf, type Entry } from "../../../service/replication/entry.ts";
import type { Labels, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { messageText } from "../../../tools/trace/view/message-text.ts";
import { idText } from "../../../tools/trace/view/scalar-text.ts";
import { processLists, processTable, raftViews } from "../raft/scenarios/raft.views.ts";

const valueWidth = 56;
/** Where the scenarios have the module that calls the service. */
const clientPaths = ["", "store", "coordinator.store"];

/** The replicated data of a replica; undefined for a client. */
export const dataOf = <State>({ state }: Snapshot, node: NodeId): ServiceData<State, unknown> | undefined =>
  state(node, "replica.machine");

const entryText = (entry: Entry, labels: Labels): string => {
  if (entry.kind === "pass") return `time ${entry.timeMs}`;
  if (entry.kind !== "execute" && (entry.kind !== "decision" || entry.runs.length === 0))
    return entry.kind === "open" || entry.kind === "close" ? `${entry.kind} session` : entry.kind;
  const commands =
    entry.kind === "execute"
      ? entry.runs.flatMap((run) => commandsOf(run) ?? [])
      : entry.runs.flatMap((run) => run.commands ?? []);
  return commands.map((command) => messageText(command, valueWidth, { labels })).join(" + ");
};

const sessionViews = (snapshot: Snapshot): readonly StateView[] =>
  processLists(snapshot, "Sessions (with the commands whose answers they keep)", (node) => {
    const sessions = dataOf(snapshot, node)?.sessions;
    return (
      sessions &&
      [...sessions].map(([id, { ends }]) => ({ text: idText(id), detail: `[${[...ends.keys()].join(" ")}]` }))
    );
  });

const clientViews = (snapshot: Snapshot): readonly StateView[] =>
  processTable(snapshot, "The clients", ["server", "session", "pending calls"], (node) => {
    const client = clientPaths
      .map((path) => snapshot.state<Partial<ClientState<unknown, unknown>> | undefined>(node, path))
      .find((state) => state?.silentSince !== undefined) as ClientState<unknown, unknown> | undefined;
    if (client === undefined) return undefined;
    const { target, session, commands, queries } = client;
    const calls = [...commands.keys(), ...queries.keys()];
    return [snapshot.names[target ?? -1] ?? "–", session === null ? "–" : idText(session.id), `[${calls.join(" ")}]`];
  });

const plainState = (snapshot: Snapshot): readonly StateView[] =>
  processTable(snapshot, "The state machine", ["state"], (node) => {
    const host = dataOf(snapshot, node);
    return host && [messageText(host.data, valueWidth)];
  });

/** The views of a replicated service. `machineViews` shows the state of its state machine. */
export const serviceViews =
  (labels: Labels, machineViews: (snapshot: Snapshot) => readonly StateView[] = plainState) =>
  (snapshot: Snapshot): readonly StateView[] => [
    ...raftViews<Entry>(snapshot, "replica.log", (entry) => entryText(entry, labels)),
    ...machineViews(snapshot),
    ...sessionViews(snapshot),
    ...clientViews(snapshot),
  ];
