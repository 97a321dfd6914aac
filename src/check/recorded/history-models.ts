import type { HistoryModel } from "./history-model.ts";
import { bankModel, bankTotalModel, noOverdraftModel } from "./models/bank-model.ts";
import {
  broadcastModel,
  counterModel,
  gCounterModel,
  gSetModel,
  lockModel,
  setModel,
} from "./models/collection-models.ts";
import { kafkaModel } from "./models/log-model.ts";
import { queueModel } from "./models/queue-model.ts";
import { casModel, kvModel, listAppendModel, registerModel } from "./models/register-models.ts";
import { uniqueIdsModel } from "./models/unique-ids-model.ts";

/** The objects that a recorded history can be one of. */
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
] as unknown as readonly HistoryModel[];
