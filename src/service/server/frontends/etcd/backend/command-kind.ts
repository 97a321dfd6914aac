import type { EtcdCommand, EtcdCompare, EtcdOperation } from "../../../../store/etcd/etcd-types.ts";
import type { CommandKind } from "../../admission/command-gate.ts";

/**
 * A transaction with at most this many conditions and writes stays below the work at which replicas throttle a session.
 */
const plainPartsMax = 32;

const isPlainCondition = ({ target, end }: EtcdCompare): boolean => target !== "value" && end === undefined;

const isPlainWrite = (operation: EtcdOperation | EtcdCommand): boolean => {
  if (operation.kind === "put") return operation.previous !== true && operation.ignoreValue !== true;
  return operation.kind === "delete" && operation.previous !== true && operation.end === undefined;
};

/**
 * Classifies a command. It is `costly` if its work depends on the stored data, because it reads a value or visits a
 * range. The kind is decided from the request, because a burst of commands would fill a shared session before the first
 * answer showed their cost.
 */
export const kindOf = (command: EtcdCommand): CommandKind => {
  if (command.kind === "grant" || command.kind === "renew") return "lease";
  if (command.kind !== "transaction") return isPlainWrite(command) ? "plain" : "costly";
  const { compare, success, failure } = command;
  const isPlain =
    compare.length + success.length + failure.length <= plainPartsMax &&
    compare.every(isPlainCondition) &&
    success.every(isPlainWrite) &&
    failure.every(isPlainWrite);
  return isPlain ? "plain" : "costly";
};
