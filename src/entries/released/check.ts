/*
 * Names that 0.1.0 exported from `quorate/check`. They keep working, and the documentation leaves them out. The build
 * marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `checkListAppend` or `checkLinearizability` from `quorate/check`. */

// biome-ignore format: one name a line would take pages
export {
  cyclesForbiddenBy, describeOperation, isDetermined, orderedByEvents, type RegisterAccess, type RegisterView,
  specificationOf, variantsOf,
} from "../../tools/checkers/index.ts";

/** @deprecated Internal to quorate. Use `checkRecorded` or `readHistory` from `quorate/check`. */

// biome-ignore format: one name a line would take pages
export {
  type HistoryPage, historyPage, ownModel, type RecordedCall, type SourceText, type Translated, tellRecorded,
  tellRecordedTransactions,
} from "../../tools/checkers/recorded/index.ts";

/** @deprecated Internal to quorate. Use `raftInvariants` from `quorate/check`. */

// biome-ignore format: one name a line would take pages
export {
  raftViews,
} from "../../course/textbook/consensus/raft/invariants/state-views.properties.ts";
