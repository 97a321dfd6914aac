// Runs the reference model beside the replicas, on the entries that they apply.

import { type NodeId, perNode } from "../../../../model/index.ts";
import { isAccessRefusal, type Principal } from "../../../../service/replication/access-control.ts";
import { commandsOf, type End, type Entry } from "../../../../service/replication/entry.ts";
import type { AnyCommand } from "../../../../service/store/etcd/dialect.ts";
import type { EtcdAnswer, LeaseId } from "../../../../service/store/etcd/etcd-types.ts";
import { type AnyProperty, property, type Report } from "../../../../tools/checkers/index.ts";
import { applyToModel, passTimeOnModel, type StoreModelLimits } from "../coordination-model.ts";
import { emptyModel, type ModelStore } from "../key-value-model.ts";
import type { Asked, Followed, Journal } from "./journal.ts";

/** A command that took effect, and the model's answer. */
export interface Execution {
  readonly command: AnyCommand;
  readonly answer: EtcdAnswer;
  readonly principal: Principal | undefined;
  readonly before: ModelStore;
}

/** The model after an entry of the log. */
export interface Version {
  readonly index: number;
  readonly store: ModelStore;
  readonly executions: readonly Execution[];
  /** The leases that expired at this entry. */
  readonly expired: readonly LeaseId[];
}

/** A request of a client, until it ends. */
export interface Call {
  readonly node: NodeId;
  readonly asked: Asked;
  /** The position in `versions` of the version that was latest when the request was made. */
  readonly from: number;
  readonly followed: Followed[];
}

export interface ModelRun {
  /** In the order of the log. */
  readonly versions: Version[];
  /** By client and id. */
  readonly calls: Map<string, Call>;
}

/**
 * The commands of an entry that were applied, with the replica's answers. Retries and rejected commands are left out.
 */
const executionsOf = (
  entry: Entry,
  end: End<EtcdAnswer>,
): readonly (Pick<Execution, "command" | "principal"> & { answer: unknown })[] =>
  entry.kind !== "execute" || end.kind !== "executed"
    ? []
    : entry.runs.flatMap((run, at) => {
        const { ends, again } = end.runs[at]!;
        return (commandsOf<AnyCommand>(run) ?? []).flatMap((command, place) => {
          const one = ends[place]!;
          if (one.kind === "refused" || again.includes(place)) return [];
          return [{ command, principal: run.principal, answer: one.kind === "answer" ? one.answer : one.kind }];
        });
      });

const versionAfter = (
  before: ModelStore,
  [index, entry, end]: readonly [number, Entry, End<EtcdAnswer>],
  limits: StoreModelLimits,
): Version => {
  let store = passTimeOnModel(before, entry.timeMs, limits);
  const expired = before.leases.filter((one) => !store.leases.includes(one)).map(({ lease }) => lease);
  if (entry.kind === "epoch") store = { ...store, awaitsEpoch: false };
  const executions = executionsOf(entry, end).map(({ command, principal, answer }) => {
    const execution = { command, principal, before: store };
    // Access control has its own model. Access commands, and commands that access control refuses, must not change the
    // store's model.
    if ((command.kind as string) === "access" || isAccessRefusal((answer as { why?: string }).why))
      return { ...execution, answer: answer as EtcdAnswer };
    const { state, output } = applyToModel(store, command, (answer as { lease?: LeaseId }).lease ?? 0, limits);
    store = state;
    return { ...execution, answer: output };
  });
  return { index, store, executions, expired };
};

/** The latest version up to an index of the log. */
export const positionAt = ({ versions }: ModelRun, index: number): number =>
  versions.findLastIndex((version) => version.index <= index);

/** The model after the latest entry. */
export const latestOf = ({ versions }: ModelRun): ModelStore => versions.at(-1)!.store;

/** The hooks of a property that compares with the model. `S` is its own state. */
export interface ModelCheck<S> extends Pick<AnyProperty, "id" | "name" | "text"> {
  readonly init: () => S;
  /**
   * Called when a replica has applied an entry and given these answers. `isFirst` is true if no other replica has
   * applied the entry before.
   */
  readonly applied?: (
    s: S & ModelRun,
    step: { node: NodeId; version: Version; answers: readonly unknown[]; isFirst: boolean; atMs: number },
    report: Report,
  ) => void;
  /**
   * Called when a client has received something, or has released its call. `call.followed` does not contain `record`
   * yet.
   */
  readonly followed?: (s: S & ModelRun, step: { call: Call; record: Followed; atMs: number }, report: Report) => void;
  /** If present, the property is a liveness property. */
  readonly pending?: (s: S & ModelRun) => string | null;
}

const isLast = ({ kind }: Followed): boolean => kind === "outcome" || kind === "result" || kind === "ended";
const isAsked = (record: Asked | Followed): record is Asked =>
  record.kind === "execute" || record.kind === "query" || record.kind === "watch" || record.kind === "acquire";

/** A property that sees the model, the replicas' answers and the journals of the clients. */
export const againstModel = <S extends object>(
  limits: StoreModelLimits,
  { init, applied, followed, pending, ...head }: ModelCheck<S>,
): AnyProperty =>
  property<S & ModelRun & { readonly read: number[] }>({
    ...head,
    kind: pending === undefined ? "safety" : "liveness",
    ...(pending !== undefined && { pending }),
    port: "replica.machine",
    init: ({ nodes }) => ({
      ...init(),
      versions: [{ index: 0, store: { ...emptyModel, awaitsEpoch: true }, executions: [], expired: [] }],
      calls: new Map(),
      read: perNode(nodes, () => 0),
    }),
    on(s, { name, node, args, at }, report) {
      if (name !== "applied") return;
      const step = args as readonly [number, Entry, End<EtcdAnswer>];
      const [index, entry, end] = step;
      const isFirst = index > s.versions.at(-1)!.index;
      if (isFirst) s.versions.push(versionAfter(latestOf(s), step, limits));
      if (applied === undefined) return;
      const answers = executionsOf(entry, end).map(({ answer }) => answer);
      applied(s, { node, version: s.versions[positionAt(s, index)]!, answers, isFirst, atMs: at }, report);
    },
    inspect(s, look, report) {
      for (const node of look.node === undefined ? s.read.keys() : [look.node]) {
        const journal = (look.state(node, "") as { readonly journal?: Journal } | undefined)?.journal;
        while (s.read[node]! < (journal?.length ?? 0)) {
          const [id, record] = journal![s.read[node]!++]!;
          const key = `${node} ${id}`;
          const call = s.calls.get(key);
          if (isAsked(record)) s.calls.set(key, { node, asked: record, from: s.versions.length - 1, followed: [] });
          else if (call === undefined)
            report.violated(`process ${node} gets "${record.kind}" for a request that has ended`);
          else {
            followed?.(s, { call, record, atMs: look.at }, report);
            call.followed.push(record);
            if (isLast(record)) s.calls.delete(key);
          }
        }
      }
    },
  });
