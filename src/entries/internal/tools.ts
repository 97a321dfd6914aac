// `#tools`: the pure code that this repository's tests and benches need from the build, beyond the public entries.
export { mutants, raftExercises } from "../../course/lab/index.ts";
export { seeded } from "../../model/index.ts";
export { logIgnored } from "../../service/consensus/raft/index.ts";
export { bytesOf } from "../../service/store/index.ts";
export {
  checkCausalConsistency,
  checkListAppend,
  checkRegisters,
  type ListAppendOperation,
  type ListAppendTransaction,
  type RegisterTransaction,
} from "../../tools/checkers/index.ts";
export { guessModel, historyModels } from "../../tools/checkers/recorded/index.ts";
export { paxosReference, singleCopyReference } from "../../tools/explorer/index.ts";
export {
  dialsOf,
  EventHeap,
  type HashCover,
  parseReplay,
  runHashes,
  Simulation,
  saveRun,
  writeSavedRun,
} from "../../tools/simulator/index.ts";
