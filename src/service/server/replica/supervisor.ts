import type { Supervisor } from "../../replication/transactions/transaction.ts";
import type { ReplicaLog } from "../log/replica-log.ts";
import { PromiseGuard } from "./promise-guard.ts";

/** A path may contain users' keys, so there could be any number of them. */
const largePathsMax = 10;

/** Keeps the promises of a user's state machine from ending the process, and logs what its author should know. */
export const supervisorOf = (log: Pick<ReplicaLog, "note">, onError: (error: unknown) => void): Supervisor => {
  const { during } = new PromiseGuard(onError);
  const largePaths = new Set<string>();
  const onLarge = (path: string): void => {
    if (largePaths.has(path) || largePaths.size === largePathsMax) return;
    largePaths.add(path);
    const text = `${path} is large, and each call that can reach it must compare all of it: keep its items in a Map instead`;
    log.note("faults", "warn", text);
  };
  return { during, onFault: onError, onLarge };
};
