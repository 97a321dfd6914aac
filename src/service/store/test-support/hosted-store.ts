import { extended, type GrowingBytes, noBytes, sliceOfBytes } from "../../../model/files/growing-bytes.ts";
import { decode, encode } from "../../../model/index.ts";
import { commandWorkMax, newMeter } from "../../replication/apply/work.ts";
import type { Volume } from "../../replication/files/volume.ts";
import { chunksOfView, type Slicing } from "../../replication/state-machine.ts";
import { defaultLayout, type Layout } from "../backend/layout.ts";
import type { AnyCommand, AnyQuery, AnyResult } from "../etcd/dialect.ts";
import type { EtcdAnswer, EtcdCommand, EtcdQuery, EtcdResult } from "../etcd/etcd-types.ts";
import { storeOnVolume } from "../kv/key-value-machine.ts";
import type { KeyValueState } from "../kv/key-value-state.ts";
import type { StoreAnswer, StoreCommand, StoreQuery, StoreResult } from "../leases/coordination-types.ts";

type Limits = Parameters<typeof storeOnVolume>[1];

/** Files in memory that count their reads. A removed file is gone at once. */
class CountingVolume implements Volume {
  files = new Map<number, GrowingBytes>();
  lastFile = 0;
  reads = 0;

  create(): number {
    this.files.set(++this.lastFile, noBytes());
    return this.lastFile;
  }

  append(file: number, bytes: Uint8Array): number {
    const content = this.files.get(file)!;
    this.files.set(file, extended(content, bytes));
    return content.length;
  }

  read(file: number, offset: number, length: number): Uint8Array {
    this.reads++;
    const content = this.files.get(file);
    if (content === undefined || offset + length > content.length) throw new Error(`file ${file} lacks these bytes`);
    return sliceOfBytes(content, offset, length);
  }

  remove(file: number): void {
    if (!this.files.delete(file)) throw new Error(`file ${file} is removed twice`);
  }

  get bytes(): number {
    return [...this.files.values()].reduce((sum, { length }) => sum + length, 0);
  }

  copy(): CountingVolume {
    const files = [...this.files].map(
      ([file, { bytes, length }]) => [file, { bytes: bytes.slice(0, length), length }] as const,
    );
    return Object.assign(new CountingVolume(), { files: new Map(files), lastFile: this.lastFile });
  }
}

/** All chunks of a view, as they would arrive over the network. */
export const chunksOf = <State>(slicing: Slicing<State>, view: State): unknown[] =>
  chunksOfView(slicing, view).map((chunk) => decode(encode(chunk)));

/** A store on files, called as a replica would call it. */
export class HostedStore {
  readonly limits: Limits;
  readonly layout: Layout;
  readonly volume: CountingVolume;
  readonly machine: ReturnType<typeof storeOnVolume>;
  state: KeyValueState;
  /** The steps that the last command took. */
  steps = 0;
  /** The features that the log has used. */
  features: readonly string[] = [];
  #timeMs = 0;

  constructor(limits: Limits = {}, layout: Partial<Layout> = {}, volume: CountingVolume = new CountingVolume()) {
    this.limits = limits;
    this.layout = { ...defaultLayout, ...layout };
    this.volume = volume;
    this.machine = storeOnVolume(volume, limits, this.layout);
    this.state = this.machine.init();
  }

  /** Adopts the store's policy, as a replica does at the first epoch. */
  adopt(memoryBytes?: number): this {
    const { propose, adopt } = this.machine.policy!;
    adopt(this.state, propose({ hasFiles: true, memoryBytes }), this.#timeMs);
    return this;
  }

  apply(command: EtcdCommand, isMetered?: boolean): EtcdAnswer;
  apply(command: StoreCommand, isMetered?: boolean): StoreAnswer;
  apply(command: AnyCommand, isMetered = true): EtcdAnswer {
    const meter = isMetered ? newMeter(commandWorkMax) : undefined;
    const answer = this.machine.apply(this.state, command, {
      index: 0,
      place: 0,
      timeMs: 0,
      meter,
      features: this.features,
    });
    this.finish();
    return answer;
  }

  passTime(timeMs: number): void {
    this.#timeMs = timeMs;
    this.machine.passTime!(this.state, timeMs);
    this.finish();
  }

  finish(): void {
    for (this.steps = 1; this.machine.proceed!(this.state, newMeter(1_048_576));) this.steps++;
  }

  /** Reads in parts, and joins them. */
  query(query: EtcdQuery): EtcdResult;
  query(query: StoreQuery): StoreResult;
  query(query: AnyQuery): AnyResult {
    const { part, join } = this.machine.parts!;
    const parts = [part(this.state, query, null)];
    while (parts.at(-1)!.next !== null) parts.push(part(this.state, query, parts.at(-1)!.next));
    return join(parts.map(({ result }) => result));
  }

  clean(): void {
    while (this.machine.maintain!(this.state));
  }

  get hash(): number {
    return this.machine.hash(this.state);
  }

  /** Another replica, which has received a checkpoint with its files, or a portable snapshot. */
  restored(format: "checkpointing" | "slicing"): HostedStore {
    const slicing = this.machine[format];
    const copy = new HostedStore(this.limits, this.layout, format === "checkpointing" ? this.volume.copy() : undefined);
    for (const chunk of chunksOf(slicing, slicing.view(this.state))) copy.machine[format].restore(copy.state, chunk, 2);
    return copy;
  }

  /** A view of the present, which keeps its own copy of the files. */
  view(): HostedStore {
    const view = new HostedStore(this.limits, this.layout, this.volume.copy());
    view.state = this.machine.slicing.view(this.state);
    return view;
  }
}
