import type { Incarnation, NodeId } from "../contract/ids.ts";
import type { Append, DiskImage, LogImage, Write } from "./disk-image.ts";
import type { Instance, User } from "./instance.ts";
import type { NodeHost } from "./node-host.ts";
import type { StepQueue } from "./step-queue.ts";

/** The part of a `NodeMachine` that its module instances call. The members are documented there. */
export interface MachineContext {
  readonly self: NodeId;
  readonly incarnation: Incarnation;
  readonly disk: DiskImage;
  readonly host: NodeHost;
  readonly queue: StepQueue;
  readonly freeze: boolean;
  joining: User | null;
  send(to: NodeId, channel: number, keys: readonly number[] | null, body: unknown): void;
  answer(name: string, args: readonly unknown[]): void;
  notify(instance: Instance, name: string, args: readonly unknown[]): void;
  write(instance: Instance, given: Write): void;
  append(instance: Instance, log: LogImage, given: Append): void;
  forget(owner: Instance, path: string, below: number, dropped: readonly Instance[]): void;
  touched(instance: Instance): void;
}
