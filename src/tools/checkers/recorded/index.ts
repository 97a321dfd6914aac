export type { EventOrder } from "../formats/event-order.ts";
export { type HistoryFormat, historyFormats } from "../formats/history-event.ts";
export * from "../formats/history-format-error.ts";
export {
  type ReadHistoryOptions,
  type RecordedHistory,
  readHistory,
  readHistoryFiles,
} from "../formats/recorded-history.ts";
export type { RecordedOperation } from "../formats/recorded-operation.ts";
export type { SourceFile } from "../formats/source-text.ts";
export { ownModel, type RecordedInput, type RecordedSpecification } from "../models/custom-model.ts";
export { guessModel } from "../models/guess-model.ts";
export { type HistoryModel, InitialValueError } from "../models/history-model.ts";
export { historyModels } from "../models/history-models.ts";
export * from "./check-recorded.ts";
export * from "./check-transactions.ts";
export { type ObjectConsistency, objectConsistencies, type RecordedCheck } from "./object-checkers.ts";
export { historyPage } from "./page/history-page.ts";
export type { RecordedVerdict, ToldCulprit, ToldDependency, ToldOperation, ToldView } from "./recorded-verdict.ts";
export { clientOf, placeOf } from "./recorded-verdict.ts";
export type { TransactionWorkload } from "./transaction-history.ts";
