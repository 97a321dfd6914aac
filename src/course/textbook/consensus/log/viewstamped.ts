import { equal, type IO, type Module, majorityOf, type NodeId } from "../../../../model/index.ts";
import { backedOffMs } from "./back-off.ts";
import { pendingCommandsMax } from "./command-log.ts";
import type { ViewstampedMessage, ViewstampedOptions, ViewstampedSpec } from "./viewstamped-types.ts";

type State<C> = ViewstampedSpec<C>["state"];
type Io<C> = IO<ViewstampedSpec<C>>;
type Message<C, Kind = string> = Extract<ViewstampedMessage<C>, { kind: Kind }>;
type Config = Required<Omit<ViewstampedOptions, "bug">> & { readonly bug: ViewstampedOptions["bug"] };

const primaryOf = <C>(io: Io<C>, view: number): NodeId => io.nodes[view % io.nodes.length]!;
const isPrimary = <C>(s: State<C>, io: Io<C>): boolean => s.status === "normal" && primaryOf(io, s.view) === io.self;
const isMajority = <C>(io: Io<C>, count: number): boolean => count >= majorityOf(io.nodes.length);
const sendOthers = <C>(io: Io<C>, m: Message<C>): void => {
  for (const node of io.nodes) if (node !== io.self) io.links.send(node, m);
};
const awaitPrimary = <C>(s: State<C>, io: Io<C>, config: Config): void =>
  io.timers.viewChange.set(backedOffMs(config.viewTimeoutMs, s.viewChanges));
const commitUpTo = <C>(s: State<C>, io: Io<C>, commit: number): void => {
  if (commit > s.commit) s.viewChanges = 0;
  for (const command of s.log.slice(s.commit, commit)) io.up.committed(++s.commit, command);
};
const enterView = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  view: number,
  log: readonly C[],
  commit: number,
): void => {
  Object.assign(s, { status: "normal", view, lastNormalView: view, log, prepared: new Map() });
  commitUpTo(s, io, commit);
  if (isPrimary(s, io)) io.timers.viewChange.cancel();
  else awaitPrimary(s, io, config);
};

// Normal operation (4.1) and state transfer (5.2).

const acknowledge = <C>(s: State<C>, io: Io<C>): void =>
  io.links.send(primaryOf(io, s.view), { kind: "PrepareOk", view: s.view, op: s.log.length });

const onPrepareOrCommit = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  primary: NodeId,
  m: Message<C, "Prepare" | "Commit">,
): void => {
  awaitPrimary(s, io, config);
  if (config.bug === "keeps-log-of-old-view") enterView(s, io, config, m.view, s.log, s.commit);
  // The log stays as it is until the new one arrives: truncating it now could drop a copy of a committed command.
  if (m.view > s.lastNormalView) return io.links.send(primary, { kind: "GetState", view: m.view });
  if (m.kind === "Prepare" && m.op === s.log.length + 1) s.log = [...s.log, m.command];
  commitUpTo(s, io, m.commit);
  if (m.op > s.log.length) io.links.send(primary, { kind: "GetState", view: m.view });
  else if (m.op > m.commit) acknowledge(s, io);
};

const onNewLog = <C>(s: State<C>, io: Io<C>, config: Config, m: Message<C, "StartView" | "NewState">): void => {
  if (m.view === s.lastNormalView && m.log.length <= s.log.length) return;
  enterView(s, io, config, m.view, m.log, m.commit);
  if (s.log.length > m.commit) acknowledge(s, io);
};

// View changes (4.2).

const startViewChange = <C>(s: State<C>, io: Io<C>, config: Config, view: number): void => {
  Object.assign(s, { status: "view-change", view, startViewChanges: new Set([io.self]), doViewChanges: new Map() });
  sendOthers(io, { kind: "StartViewChange", view });
  s.viewChanges++;
  awaitPrimary(s, io, config);
};

const doViewChange = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  const { view, log, lastNormalView, commit } = s;
  // This message promises to ignore earlier views, and the promise must survive a restart.
  if (!config.diskless && io.disk.promisedView.value < view) io.disk.promisedView.set(view);
  const m = { kind: "DoViewChange", view, log, lastNormalView, commit } as const;
  if (primaryOf(io, view) === io.self) s.doViewChanges.set(io.self, m);
  else io.links.send(primaryOf(io, view), m);
};

const onViewChange = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  from: NodeId,
  m: Message<C, "StartViewChange" | "DoViewChange">,
): void => {
  if (m.view > s.view) startViewChange(s, io, config, m.view);
  if (s.status !== "view-change") return;
  s.startViewChanges.add(from);
  if (m.kind === "DoViewChange") s.doViewChanges.set(from, m);
  if (isMajority(io, s.startViewChanges.size)) doViewChange(s, io, config);
  if (!isMajority(io, s.doViewChanges.size)) return;
  // The best log is the longest of the latest view. A longer log of an earlier view may lack committed commands.
  const all = [...s.doViewChanges.values()];
  const latest = Math.max(...all.map((one) => one.lastNormalView));
  const recent = config.bug === "longest-log-wins" ? all : all.filter((one) => one.lastNormalView === latest);
  const { log } = recent.reduce((best, one) => (one.log.length > best.log.length ? one : best));
  if (!equal(log, s.log)) io.mark("a new primary adopts another log");
  enterView(s, io, config, s.view, log, Math.max(...all.map((one) => one.commit)));
  sendOthers(io, { kind: "StartView", view: s.view, log, commit: s.commit });
};

// Recovery (4.3).

const onRecovery = <C>(s: State<C>, io: Io<C>, from: NodeId, { nonce }: Message<C, "Recovery">): void => {
  if (s.status !== "normal") return;
  const log = isPrimary(s, io) ? s.log : null;
  io.links.send(from, { kind: "RecoveryResponse", view: s.view, nonce, log, commit: s.commit });
};

/** Recovery needs answers from a majority, among them the primary of the latest view that they name. */
const onRecoveryResponse = <C>(
  s: State<C>,
  io: Io<C>,
  config: Config,
  from: NodeId,
  m: Message<C, "RecoveryResponse">,
): void => {
  if (s.status !== "recovering" || m.nonce !== io.incarnation) return;
  s.recoveryResponses.set(from, m);
  const view = Math.max(...[...s.recoveryResponses.values()].map((one) => one.view));
  const primary = s.recoveryResponses.get(primaryOf(io, view));
  if (!isMajority(io, s.recoveryResponses.size) || primary?.view !== view || primary.log === null) return;
  io.mark("recovers");
  s.recoveryResponses.clear();
  enterView(s, io, config, view, primary.log, primary.commit);
  if (io.disk.promisedView.value > view) startViewChange(s, io, config, io.disk.promisedView.value);
};

const receive = <C>(s: State<C>, io: Io<C>, config: Config, from: NodeId, m: Message<C>): void => {
  if (m.kind === "Recovery") return onRecovery(s, io, from, m);
  if (m.kind === "RecoveryResponse") return onRecoveryResponse(s, io, config, from, m);
  if (s.status === "recovering" || m.view < s.view) return;
  switch (m.kind) {
    case "Prepare":
    case "Commit":
      return onPrepareOrCommit(s, io, config, from, m);
    case "PrepareOk":
      if (m.view === s.view) s.prepared.set(from, Math.max(m.op, s.prepared.get(from) ?? 0));
      return;
    case "StartViewChange":
    case "DoViewChange":
      return onViewChange(s, io, config, from, m);
    case "StartView":
    case "NewState":
      return onNewLog(s, io, config, m);
    case "GetState":
      if (isPrimary(s, io)) io.links.send(from, { kind: "NewState", view: s.view, log: s.log, commit: s.commit });
  }
};

const resend = <C>(s: State<C>, io: Io<C>, config: Config): void => {
  if (s.status === "recovering") sendOthers(io, { kind: "Recovery", nonce: io.incarnation });
  if (s.status === "view-change") sendOthers(io, { kind: "StartViewChange", view: s.view });
  if (isPrimary(s, io)) sendOthers(io, { kind: "Commit", view: s.view, op: s.log.length, commit: s.commit });
  io.timers.resend.set(config.heartbeatMs);
};

/**
 * Viewstamped Replication: replicas take turns as the primary, and a new primary fetches the best log of a majority. The
 * log lives in memory, so a restarted replica recovers it from the others, and counts as failed until then.
 *
 * Source: Liskov and Cowling 2012, Viewstamped Replication Revisited, 4.1–4.3 and 5.2.
 */
export const viewstampedReplication = <Command>({
  viewTimeoutMs = 70,
  heartbeatMs = 25,
  diskless = false,
  bug,
}: ViewstampedOptions = {}): Module<ViewstampedSpec<Command>> => {
  const config = { viewTimeoutMs, heartbeatMs, diskless, bug };
  return {
    name: "Viewstamped Replication",
    source: "Liskov and Cowling 2012, Viewstamped Replication Revisited",
    marks: ["a new primary adopts another log", "recovers"],
    disk: { promisedView: 0 },
    init: () => ({
      status: "recovering",
      view: 0,
      lastNormalView: 0,
      log: [],
      commit: 0,
      viewChanges: 0,
      prepared: new Map(),
      startViewChanges: new Set(),
      doViewChanges: new Map(),
      recoveryResponses: new Map(),
    }),
    start(s, io) {
      if (io.incarnation === 0 || bug === "skips-recovery") enterView(s, io, config, 0, [], 0);
      else sendOthers(io, { kind: "Recovery", nonce: io.incarnation });
      io.timers.resend.set(heartbeatMs);
    },
    // The primary commits what a majority has.
    whenever(s, io) {
      if (!isPrimary(s, io)) return;
      const lengths = [s.log.length, ...s.prepared.values()].sort((a, b) => b - a);
      commitUpTo(s, io, lengths[majorityOf(io.nodes.length) - 1] ?? 0);
    },
    upon: {
      request: {
        propose(s, io, command) {
          const pending = s.log.slice(s.commit);
          if (!isPrimary(s, io) || pending.length >= pendingCommandsMax) return;
          if (pending.some((one) => equal(one, command))) return;
          s.log = [...s.log, command];
          sendOthers(io, { kind: "Prepare", view: s.view, op: s.log.length, command, commit: s.commit });
        },
      },
      links: { deliver: (s, io, from, m) => receive(s, io, config, from, m) },
      timer: {
        viewChange: (s, io) => startViewChange(s, io, config, s.view + 1),
        resend: (s, io) => resend(s, io, config),
      },
    },
  };
};
