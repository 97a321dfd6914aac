import { type CommandFailure, commandBytesMax, type Happened, type QueryFailure } from "../replication/index.ts";

export { ArgumentError } from "../../model/arguments/argument-error.ts";

const commandTexts: { readonly [K in CommandFailure]: string } = {
  timeout: "no replica responded in time",
  "session expired":
    "the session expired (expiryMs, 60 s by default) or was lost in a restore, so the replicas no longer know which of its commands were applied",
  "answer forgotten": "it was applied, but its answer is no longer stored",
  overloaded: "the replicas are overloaded (at most 10000 commands wait by default, see waitingMax); try again later",
  "disk full": "the disks are full; free some space, or delete keys and compact",
  "too many sessions":
    "the limit of sessions is reached (sessionsMax, 10000 by default), and all of them are in use; close some clients, or try again later",
  "too many commands": "too many commands of this session are pending (commandsMax, 1024 by default)",
  malformed: "it is malformed, or has the number -0, which needs a state machine that runs in transactions",
  "too large": `it is larger than ${commandBytesMax} bytes, the limit for a command; split it`,
  cancelled: "it was cancelled by its signal",
  "machine failed":
    "the state machine threw an error while applying it, or its answer is not plain data or larger than 48 MiB; changes made before that remain",
};

const happenedTexts: { readonly [K in Happened]: string } = {
  no: "It did not take effect, and will not.",
  yes: "It took effect.",
  maybe: "It is unknown whether it took effect, or still will.",
};

const commandText = (why: CommandFailure, happened: Happened, detail: string): string => {
  if (why !== "machine failed") return `${commandTexts[why] ?? why}. ${happenedTexts[happened]}${detail}`;
  if (happened === "no") return `the state machine failed: ${detail.replace(/\.$/, "")}. ${happenedTexts.no}`;
  // The command was applied, but only the author of the state machine knows how much it did before it failed.
  return `${commandTexts[why]}. See the log of the replicas for the error.`;
};

/** A command failed. `happened` says whether it took effect nevertheless. */
export class CommandError extends Error {
  override readonly name: string = "CommandError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "COMMAND" = "COMMAND";
  readonly why: CommandFailure;
  readonly happened: Happened;

  /** `detail` is the error of a transaction that has failed, or else a sentence to add. */
  constructor(why: CommandFailure, happened: Happened, detail = "") {
    super(commandText(why, happened, detail));
    this.why = why;
    this.happened = happened;
  }
}

const queryTexts: { readonly [K in QueryFailure]: string } = {
  timeout: "no replica responded in time",
  overloaded: "the replicas are overloaded (at most 100000 queries wait by default, see queriesMax); try again later",
  "machine failed": "the state machine threw an error while answering it, or its result is not plain data",
  "too large": `it is larger than ${commandBytesMax} bytes, the limit for a query, or its result is larger than 48 MiB; ask for less`,
  cancelled: "it was cancelled by its signal",
};

/** A query failed. It changed nothing. */
export class QueryError extends Error {
  override readonly name: string = "QueryError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "QUERY" = "QUERY";
  readonly why: QueryFailure;

  constructor(why: QueryFailure, detail = "") {
    super(`${queryTexts[why] ?? why}.${detail}`);
    this.why = why;
  }
}

/** An operator's request was rejected or got no response. `happened` says whether it took effect nevertheless. */
export class OperatorError extends Error {
  override readonly name: string = "OperatorError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "OPERATOR" = "OPERATOR";
  readonly why: string;
  readonly happened: Happened;

  constructor(why: string, message: string, happened: Happened = "no") {
    super(happened === "no" ? message : `${message}. ${happenedTexts[happened]}`);
    this.why = why;
    this.happened = happened;
  }
}

/** The client is closed. `happened` says whether a pending command took effect nevertheless. */
export class ClientClosedError extends Error {
  override readonly name: string = "ClientClosedError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "CLIENT_CLOSED" = "CLIENT_CLOSED";
  readonly happened: Happened;

  constructor(happened: Happened, cause?: Error) {
    const why = cause === undefined ? "" : ` by an internal error: ${cause.message}`;
    super(`the client is closed${why}. ${happenedTexts[happened]}`, cause === undefined ? {} : { cause });
    this.happened = happened;
  }
}
