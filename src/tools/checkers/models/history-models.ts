import { bankModel, bankTotalModel, noOverdraftModel } from "./bank-model.ts";
import { broadcastModel, gSetModel, lockModel, setModel } from "./collection-models.ts";
import { counterModel, gCounterModel } from "./counter-models.ts";
import { echoModel } from "./echo-model.ts";
import type { HistoryModel } from "./history-model.ts";
import { kafkaModel } from "./log-model.ts";
import { queueModel } from "./queue-model.ts";
import { casModel, kvModel, listAppendModel, registerModel } from "./register-models.ts";
import { uniqueIdsModel } from "./unique-ids-model.ts";
import { totalQueueModel, unorderedQueueModel } from "./unordered-queue-models.ts";

/** The built-in models for recorded histories. */
export const historyModels: readonly HistoryModel[] = [
  registerModel,
  casModel,
  kvModel,
  listAppendModel,
  setModel,
  queueModel,
  lockModel,
  counterModel,
  bankModel,
  broadcastModel,
  gSetModel,
  gCounterModel,
  uniqueIdsModel,
  kafkaModel,
  noOverdraftModel,
  bankTotalModel,
  unorderedQueueModel,
  totalQueueModel,
  echoModel,
] as unknown as readonly HistoryModel[];
