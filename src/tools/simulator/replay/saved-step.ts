import type { Fault } from "../faults/fault.ts";

/** One step of a saved run. It refers to processes, timers and channels by name. */
export type SavedStep = { readonly ms: number } & (
  | { readonly step: "call"; readonly process: string; readonly request: string; readonly args: readonly unknown[] }
  /**
   * Delivers a message; without `message`, the oldest one from that sender. `keys` select the receiving family member.
   */
  | {
      readonly step: "receive";
      readonly process: string;
      readonly from: string;
      readonly message?: unknown;
      /** The channel, if the scenario has several. */
      readonly channel?: string;
      readonly keys?: readonly number[];
    }
  | { readonly step: "timer"; readonly process: string; readonly timer: string; readonly args: readonly unknown[] }
  | { readonly step: "sync" | "settle" | "recover" | "leave"; readonly process: string }
  | { readonly step: "durable"; readonly process: string; readonly notice: string }
  | { readonly step: "fault" | "fault ends"; readonly fault: Fault }
  /** Ends the fault window. */
  | { readonly step: "heal" }
);
