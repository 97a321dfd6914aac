import { describe } from "../../../model/plain/plain.ts";
import { Deadline } from "../deadline.ts";
import { PlainAnomalies } from "./anomaly.ts";
import { type TransactionOptions, transactionBytesMaxDefault } from "./check-list-append.ts";
import { type ConsistencyModel, cyclesForbiddenBy, forbidsAbortedReads, variantsOf } from "./consistency-models.ts";
import { cycleAmong } from "./cycle-among.ts";
import type { CycleStep } from "./cycle-search.ts";
import { arenaFor, DependencyEdges, type DependencyGraph } from "./dependency-graph.ts";
import { addRealTimeOrder, addSessionOrder, inOrderOfCall } from "./order-edges.ts";
import { RegisterDependencies } from "./register-dependencies.ts";
import { noVersion, RegisterIndex } from "./register-index.ts";
import { serialOrder } from "./serial-order.ts";
import { snapshotSchedule } from "./snapshot-schedule.ts";
import type { RegisterTransaction } from "./transaction.ts";
import { checkDependencies, orderIgnoringRw, type TransactionsVerdict, withinLimits } from "./transactions-verdict.ts";
import { type VersionAssumptions, type VersionImplications, VersionOrder } from "./version-order.ts";

/** Options of `checkRegisters`, including assumptions about the version order of each key. */
export interface RegisterOptions extends TransactionOptions, VersionAssumptions {}

const unknownOrder = (index: RegisterIndex, [first, second]: readonly [number, number]): string => {
  const [a, b] = [first, second]
    .sort((one, other) => one - other)
    .map((write) => `T${index.writer[write]}'s write of ${describe(index.valueOf[write])}`);
  const { name } = index.keys[index.keyOfWrite[first]!]!;
  return `the order of ${a} and ${b} to key ${name} cannot be inferred`;
};

/**
 * Determines whether a model lets the checker infer the order of a key's versions from session order or real-time
 * order. Suppose one transaction sees version A and a later one sees version B. If B were older than A, there would be
 * a G-single cycle with a session or real-time edge. So if the model forbids such cycles, B must be newer.
 */
const impliedBy = (consistency: ConsistencyModel): VersionImplications => {
  const variants = cyclesForbiddenBy(consistency).includes("G-single") ? variantsOf(consistency) : [];
  // Real-time order implies almost all of session order, so if it applies, session order is not used.
  const realTime = variants.includes("-realtime");
  return { sessions: !realTime && variants.includes("-process"), realTime };
};

/**
 * Describes a cycle of transactions in which each reads and then overwrites a write of the previous one. One of them
 * must have made a dirty write. This does not prove G0, because the versions may have been installed in another order.
 */
const mutualOverwrites = (index: RegisterIndex): string | undefined => {
  const cycle = cycleAmong(
    index.uses.flatMap(({ transaction: to, key, readFirst, wrote }) =>
      wrote === noVersion ? [] : readFirst.map((version) => ({ from: index.writerOf(version), to, key })),
    ),
  );
  const steps = cycle?.map(
    ({ from, to, key }) => `T${to} read and then overwrote T${from}'s write to key ${index.keys[key]!.name}`,
  );
  return steps && `a write was dirty, though the order of the versions is not known: ${steps.join("; ")}`;
};

/** The number of times that `serialOrder` may backtrack and try again. It adds further attempts for long histories. */
const attempts = 30;

/**
 * Looks for a serial order that respects all dependencies. If the dependencies alone give too little guidance, it also
 * tries assuming real-time order and linearizable keys. Most histories satisfy these, and an order found under stronger
 * constraints is valid for the weaker model too.
 */
const orderBySearch = (
  graph: DependencyGraph,
  index: RegisterIndex,
  consistency: ConsistencyModel,
  deadline: Deadline,
): readonly number[] | undefined => {
  const hasRealTime = impliedBy(consistency).realTime;
  const unguided = serialOrder(graph, index, hasRealTime ? attempts : 1, deadline);
  if (unguided !== undefined) return unguided;
  const { transactions, committed } = index;
  const edges = new DependencyEdges(transactions.length, deadline);
  const found = new PlainAnomalies();
  const versions = new VersionOrder(index, { linearizableKeys: true }, { sessions: false, realTime: false }, found);
  new RegisterDependencies(index, versions, edges, found);
  const calls = inOrderOfCall(transactions);
  if (variantsOf(consistency).includes("-process")) addSessionOrder(edges, transactions, committed, calls);
  addRealTimeOrder(edges, transactions, committed, calls);
  return (
    serialOrder(edges.graph(), index, attempts, deadline) ??
    (hasRealTime ? undefined : serialOrder(graph, index, attempts, deadline))
  );
};

/**
 * Checks transactions on read/write registers against a consistency model, as Elle does (Adya 1999; Kingsbury and
 * Alvaro 2020). Registers start as null. If a value is written twice to a key, the verdict is unknown.
 *
 * The version order is only partly known. It is inferred from transactions that read one version and write the next,
 * from the assumptions in `options`, and from session or real-time order if the model implies it. Every reported
 * anomaly is certain. If the order stays incomplete, the history holds if a legal serial order is found; otherwise the
 * verdict may be unknown and names two unordered writes.
 *
 * An indeterminate transaction counts as committed if one of its writes was read, except under read uncommitted.
 *
 * Throws `HistoryError` if a transaction completes before its invocation, or if the model needs session order and two
 * transactions of one process overlap.
 */
export const checkRegisters = (
  transactions: readonly RegisterTransaction[],
  options: RegisterOptions = {},
): TransactionsVerdict => {
  const { expired, bytesMax = transactionBytesMaxDefault } = options;
  return withinLimits(transactions, () => check(transactions, options, new Deadline(expired, bytesMax)));
};

const check = (
  transactions: readonly RegisterTransaction[],
  { consistency = "strict-serializable", sequentialKeys = false, linearizableKeys = false }: RegisterOptions,
  deadline: Deadline,
): TransactionsVerdict => {
  const anomalies = new PlainAnomalies();
  const index = new RegisterIndex(transactions, anomalies, forbidsAbortedReads(consistency));
  deadline.check();
  const { committed } = index;
  const order = new VersionOrder(index, { sequentialKeys, linearizableKeys }, impliedBy(consistency), anomalies);
  deadline.check();
  const edges = new DependencyEdges(transactions.length, deadline, arenaFor(transactions.length));
  const dependencies = new RegisterDependencies(index, order, edges, anomalies);
  const workload = {
    transactions,
    committed,
    edges,
    anomalies,
    deadline,
    findOnCycles: (isOnCycle: (transaction: number) => boolean) => dependencies.findFracturedReads(isOnCycle),
    explain: (step: CycleStep) => dependencies.explain(step),
  };
  return checkDependencies(workload, consistency, ({ graph, components, allowsRwCycles, mayHaveMissedGSingle }) => {
    if (index.ambiguity !== undefined) return { reason: index.ambiguity };
    const overwrites = forbidsAbortedReads(consistency) ? undefined : mutualOverwrites(index);
    if (overwrites !== undefined) return { reason: overwrites, finding: { kind: "dirty write" } };
    const isAcyclic = components.size.every((count) => count === 1);
    const serial = isAcyclic ? orderBySearch(graph, index, consistency, deadline) : undefined;
    if (serial !== undefined) return { order: serial };
    if (allowsRwCycles && consistency !== "read-atomic") return { order: orderIgnoringRw(graph, committed) };
    if (order.unknown !== undefined)
      return { reason: unknownOrder(index, order.unknown), finding: { kind: "unknown order" } };
    if (consistency === "read-atomic") return { order: orderIgnoringRw(graph, committed) };
    if (consistency !== "consistent-view") return { schedule: snapshotSchedule(graph, components, committed, []) };
    return mayHaveMissedGSingle ? { reason: "the search for a cycle with one rw dependency took too long" } : {};
  });
};
