/*
 * Names that 0.1.0 exported from `quorate/model`. They keep working, and the documentation leaves them out. The build
 * marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `NodeMachine`, `encode` or `hashPlain` from `quorate/model`. */

// biome-ignore format: one name a line would take pages
export {
  applyWrite, blueprintOf, ChannelTable, childPath, copyImage, decodeWithin, describe, type EncodeOptions,
  type EncodeTarget, type ErasedModule, encodeCompact, encodeInto, erase, hashPlain53, hashText, hashWord,
  type Instance, logImage, markName, moduleImage, readUtf8, refusalOf, type Site, sharedAt, type TimerBox, timerBox,
  toHex, toHex53,
} from "../../model/index.ts";
