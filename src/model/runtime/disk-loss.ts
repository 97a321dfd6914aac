/*
 * The contract between a host and a module that repairs a damaged disk. The module names a few records in `keptTwice`.
 * If the disk has lost synced writes, the host starts from an earlier or empty disk, with the latest values of those
 * records, and sets the module's record `loss`. The module resets it once the loss is repaired.
 */
import type { AnyBound } from "../contract/stack.ts";
import { modulesOf } from "./program.ts";

/** `possible`: the last write is unreadable, so it was either torn by a crash or damaged after its sync. */
export type DiskLoss = "possible" | "certain";

export const lossRecord = "loss";

/** The names of the records that must survive damage, by the path of their module. */
export type KeptRecords = ReadonlyMap<string, readonly string[]>;

/** Empty if no module of the stack can repair its disk. */
export const keptRecordsOf = (stack: AnyBound): KeptRecords =>
  new Map(
    modulesOf(stack).flatMap(({ path, module }) => {
      const { keptTwice } = module as { readonly keptTwice?: readonly string[] };
      return keptTwice === undefined ? [] : [[path, [...keptTwice, lossRecord]] as const];
    }),
  );

/** A new loss, combined with one that is not repaired yet. */
export const worseLoss = (found: DiskLoss, earlier: unknown): DiskLoss => (earlier === "certain" ? earlier : found);
