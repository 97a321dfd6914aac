import type { Links, NodeId } from "../../../../model/index.ts";
import type { CommandLog } from "./command-log.ts";

/** The messages of Viewstamped Replication. `op` is the length of the sender's log, `commit` that of its committed part. */
export type ViewstampedMessage<Command> = Readonly<
  | { kind: "Prepare"; view: number; op: number; command: Command; commit: number }
  | { kind: "PrepareOk"; view: number; op: number }
  | { kind: "Commit"; view: number; op: number; commit: number }
  | { kind: "StartViewChange"; view: number }
  | { kind: "DoViewChange"; view: number; log: readonly Command[]; lastNormalView: number; commit: number }
  | { kind: "StartView"; view: number; log: readonly Command[]; commit: number }
  | { kind: "GetState"; view: number }
  | { kind: "NewState"; view: number; log: readonly Command[]; commit: number }
  | { kind: "Recovery"; nonce: number }
  // Only the primary sends its log.
  | { kind: "RecoveryResponse"; view: number; nonce: number; log: readonly Command[] | null; commit: number }
>;

/** What a replica keeps and uses. */
export interface ViewstampedSpec<Command> {
  provides: CommandLog<Command>;
  uses: { links: Links<ViewstampedMessage<Command>> };
  state: {
    status: "normal" | "view-change" | "recovering";
    view: number;
    lastNormalView: number;
    log: readonly Command[];
    commit: number;
    /** The view changes that this replica has joined since its last commit. */
    viewChanges: number;
    /** At the primary: how much of its log each backup has. */
    prepared: Map<NodeId, number>;
    startViewChanges: Set<NodeId>;
    doViewChanges: Map<NodeId, Extract<ViewstampedMessage<Command>, { kind: "DoViewChange" }>>;
    recoveryResponses: Map<NodeId, Extract<ViewstampedMessage<Command>, { kind: "RecoveryResponse" }>>;
  };
  /** The view of the latest DoViewChange. The log is never on disk. */
  disk: { promisedView: number };
  timers: { viewChange: []; resend: [] };
}

/** Known bugs of Viewstamped Replication. */
export type ViewstampedBug = "skips-recovery" | "longest-log-wins" | "keeps-log-of-old-view";

/** Options of a replica. */
export interface ViewstampedOptions {
  /** How long a backup waits for the primary, or for a view change to end. It doubles while views commit nothing. */
  readonly viewTimeoutMs?: number;
  readonly heartbeatMs?: number;
  /** Writes nothing to disk, as in the paper of 2012. Restarts during a view change can then lose a committed command. */
  readonly diskless?: boolean;
  readonly bug?: ViewstampedBug;
}
