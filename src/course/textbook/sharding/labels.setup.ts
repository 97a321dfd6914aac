import type { Labels } from "../../../tools/simulator/index.ts";
import { logLabels } from "../consensus/log/labels.setup.ts";
import { transactionLabels } from "../transactions/labels.setup.ts";

/** Diagram labels for shards and transactions. */
export const shardingLabels: Labels = {
  ...logLabels,
  ...transactionLabels,
  move: "move(shard {shard}, to group {to})",
  "request move": "move(shard {0}, to group {1})",
  freeze: "freeze(shard {shard}, epoch {epoch})",
  install: "install(shard {shard}, epoch {epoch}, {lists})",
  result: "result({result})",
  "map?": "map?",
  map: "map(owners {owners})",
  prepare: "prepare({operations})",
  vote: "vote(group {group}, {result})",
  decide: "decide {decision:text}",
  ended: "ended(group {group})",
  accept: "accept({ballot}, slot {slot}, {command.kind?})",
  "slot, command": "{slot}: {command.kind}",
  execute: "execute({parts})",
  "group, operations": "{group}: {operations}",
};
