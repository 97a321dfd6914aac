import type { NodeId } from "../../../../model/index.ts";
import type { Configuration } from "../../../../service/consensus/raft/configuration.ts";
import type { Entry } from "../../../../service/consensus/raft/messages.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import { type Cell, hueOf, type Snapshot, type StateView } from "../../../../tools/simulator/index.ts";
import { messageText } from "../../../../tools/trace/view/message-text.ts";
import { entryText } from "../../../textbook/consensus/raft/figure-2.views.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";

const entriesShownMax = 8;
const commandWidth = 24;

/** The texts of a row of a table, or of a list, for each process that has one. */
type ByProcess<Item> = (node: NodeId) => readonly Item[] | undefined;

/** A table with a row for each process that has cells; no table if none has. */
export const processTable = (
  { names }: Snapshot,
  title: string,
  columns: readonly string[],
  cellsOf: ByProcess<string | number>,
): readonly StateView[] => {
  const rows = names.flatMap((name, node) => {
    const cells = cellsOf(node)?.map((text) => ({ text: `${text}` }));
    return cells === undefined ? [] : { name, cells };
  });
  return rows.length === 0 ? [] : [{ kind: "table", title, columns, rows }];
};

/** A list for each process that has one; no view if all are empty. */
export const processLists = ({ names }: Snapshot, title: string, itemsOf: ByProcess<Cell>): readonly StateView[] => {
  const rows = names.flatMap((name, node) => {
    const items = itemsOf(node);
    return items === undefined ? [] : { name, items };
  });
  return rows.some(({ items }) => items.length > 0) ? [{ kind: "lists", title, rows }] : [];
};

/** `{s1 s2 s3}`. Of a name such as `replica 1`, the number is enough. */
const setText = (nodes: readonly NodeId[], names: readonly string[]): string =>
  `{${nodes.map((node) => names[node]?.split(" ").at(-1)).join(" ")}}`;

const membersText = ({ voters, votersOutgoing, learners }: Configuration, names: readonly string[]): string =>
  [
    ...(votersOutgoing.length === 0 ? [] : [`old ${setText(votersOutgoing, names)} new`]),
    setText(voters, names),
    ...(learners.length === 0 ? [] : [`learners ${setText(learners, names)}`]),
  ].join(" ");

/** The roles, terms, members and logs of the processes that run Raft at `path`. */
export const raftViews = <Command>(
  snapshot: Snapshot,
  path: string,
  commandText: (command: Command) => string,
): readonly StateView[] => {
  const { names, state, isUp, entries, firstIndex } = snapshot;
  const ofServers =
    <Item>(itemsOf: (server: RaftState, node: NodeId) => readonly Item[]): ByProcess<Item> =>
    (node) => {
      const server = state<RaftState | undefined>(node, path);
      return server && itemsOf(server, node);
    };
  const contentOf = (entry: Entry<Command>): string => {
    if (entry.kind === "command") return commandText(entry.command);
    return entry.kind === "no-op" ? "no-op" : `members ${membersText(entry.configuration, names)}`;
  };
  const roles = ofServers((server, node) => [
    isUp(node) ? server.role : "down",
    server.currentTerm,
    names[server.votedFor ?? -1] ?? "–",
    server.commitIndex,
    server.lastApplied,
    server.lastIncludedIndex || "–",
  ]);
  const members = ofServers(({ leader, configurations, leading }) => [
    names[leader ?? -1] ?? "–",
    configurations.length === 0 ? "–" : membersText(configurations.at(-1)!.configuration, names),
    leading === null ? "–" : `[${Array.from(leading.progress, (one) => one?.matchIndex ?? "–").join(" ")}]`,
  ]);
  const logs = ofServers((_, node): readonly Cell[] => {
    const all = entries<Entry<Command>>(node, path, "entries");
    const shown = all.slice(-entriesShownMax);
    const first = (firstIndex?.(node, path, "entries") ?? 1) + all.length - shown.length;
    return shown.map((entry, at) => ({
      text: `${entryText(first + at, entry.term)} ${contentOf(entry)}`,
      tone: hueOf(entry.term),
    }));
  });
  return [
    ...processTable(snapshot, "The servers", ["role", "term", "voted for", "committed", "applied", "snapshot"], roles),
    ...processTable(snapshot, "Leaders and members", ["leader", "members", "matchIndex"], members),
    ...processLists(snapshot, "Log (its last entries, as index:term)", logs),
  ];
};

/** The views of servers that run Raft at the port `log`. */
export const serverViews = (snapshot: Snapshot): readonly StateView[] =>
  raftViews(snapshot, "log", (command) => messageText(command, commandWidth, { labels: raftLabels }));
