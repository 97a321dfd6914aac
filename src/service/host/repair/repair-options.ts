import type { FileDamage } from "../../../model/files/file-store.ts";
import type { NodeHostOptions } from "../node-host-options.ts";
import type { SmallFiles } from "./small-files.ts";

/** Internal options about the data directory and its repair, which a server passes to its host. */
export interface RepairOptions {
  /** There is no other member to repair from, so the start fails if synced writes are certainly lost. */
  readonly isAlone?: boolean;
  /** The state machine is compiled as in the simulator, and the log is known to replay with it as before. */
  readonly hasOneCompiler?: boolean;
  /** The name of the state machine, which a new directory records. */
  readonly machine?: string;
  /** The file damage that ended the previous incarnation. */
  readonly damage?: FileDamage | undefined;
  /** Receives the file damage that ends this incarnation. */
  readonly onDamage?: (damage: FileDamage) => void;
  /**
   * Whether the host has found damage that it repairs from a copy or from memory, and has not finished. Called before
   * each such finding, and whenever a repair may have finished.
   */
  readonly onRewriting?: (isRewriting: boolean) => void;
  /** The host has failed, and takes no more requests. Unlike `onFailure`, this is called at once. */
  readonly onFailing?: () => void;
  /** Called once the directory is locked. `files` writes a small file together with its copy in the superblock. */
  readonly onLocked?: (files: SmallFiles) => void;
}

/** A symbol, so that these are not among the public options. */
const repairKey = Symbol("repair");

export const withRepair = <Options extends object>(options: Options, repair: RepairOptions): Options => ({
  ...options,
  [repairKey]: repair,
});

export const repairOptionsOf = (options: NodeHostOptions): RepairOptions =>
  (options as { readonly [repairKey]?: RepairOptions })[repairKey] ?? {};
