import { assert } from "../assert.ts";
import type { LogIO, RecordIO } from "../contract/module.ts";
import { type FileStore, hostFiles } from "../files/file-store.ts";
import { copyInitial } from "../plain/copy-initial.ts";
import { freeze } from "../plain/freeze.ts";
import { type Append, entryAt, type LogImage, logImage, moduleImage } from "./disk-image.ts";
import type { Instance } from "./instance.ts";
import type { MachineContext } from "./machine-context.ts";

// These are classes, because V8 gives each object literal with a getter a separate hidden class. Hidden classes keep
// everything they refer to alive until a full collection, and a search creates a node for each new step.

/** A record of one instance on disk. */
class DiskRecord implements RecordIO<unknown> {
  readonly #machine: MachineContext;
  readonly #instance: Instance;
  readonly #name: string;
  readonly #initial: unknown;

  constructor(machine: MachineContext, instance: Instance, name: string, initial: unknown) {
    this.#machine = machine;
    this.#instance = instance;
    this.#name = name;
    this.#initial = initial;
  }

  get value(): unknown {
    const records = this.#machine.disk.get(this.#instance.path)?.records;
    return records?.has(this.#name) ? records.get(this.#name) : this.#initial;
  }

  set(value: unknown): void {
    this.#machine.write(this.#instance, { kind: "set", path: this.#instance.path, name: this.#name, value });
  }
}

/** A log of one instance on disk. */
class DiskLog implements LogIO<unknown> {
  readonly #machine: MachineContext;
  readonly #instance: Instance;
  readonly #name: string;
  #kept: LogImage | null = null;

  constructor(machine: MachineContext, instance: Instance, name: string) {
    this.#machine = machine;
    this.#instance = instance;
    this.#name = name;
  }

  /**
   * The image can be cached: it stays the same object as long as its instance lives, and only dropped members lose
   * theirs. This is a method because in Node 20 each use of a private getter is a call into the runtime.
   */
  #image(): LogImage {
    this.#kept ??= logImage(moduleImage(this.#machine.disk, this.#instance.path), this.#name);
    return this.#kept;
  }

  get first(): number {
    return this.#image().first;
  }

  get end(): number {
    const { first, entries } = this.#image();
    return first + entries.length;
  }

  at(index: number): unknown {
    const { first, entries } = this.#image();
    if (index < first || index >= first + entries.length) this.#refuse(index);
    return entryAt(this.#image(), index);
  }

  append(value: unknown): void {
    const write: Append = { kind: "append", path: this.#instance.path, name: this.#name, value };
    this.#machine.append(this.#instance, this.#image(), write);
  }

  cutFrom(index: number): void {
    this.#machine.write(this.#instance, { kind: "cut-from", path: this.#instance.path, name: this.#name, index });
  }

  cutBefore(index: number): void {
    this.#machine.write(this.#instance, { kind: "cut-before", path: this.#instance.path, name: this.#name, index });
  }

  #refuse(index: number): void {
    const entries = this.first < this.end ? `${this.first} … ${this.end - 1}` : "the log, which is empty";
    assert(false, `${this.#instance.path}.${this.#name}[${index}] is outside ${entries}`);
  }
}

/** The files of the host, which all instances share. */
class HostFiles {
  readonly #machine: MachineContext;

  constructor(machine: MachineContext) {
    this.#machine = machine;
  }

  get value(): FileStore | null {
    return this.#machine.host.files?.() ?? null;
  }
}

/** A record's initial value can't be changed in place, like a written one. The declared object may have other uses. */
const frozenCopyOf = (initial: unknown): unknown => {
  const copy = copyInitial(initial);
  return copy === initial ? initial : freeze(copy);
};

const makeCell = (
  machine: MachineContext,
  instance: Instance,
  name: string,
  initial: unknown,
  copiesInitial: boolean,
): object => {
  if (initial === hostFiles) return new HostFiles(machine);
  if (initial === "log") return new DiskLog(machine, instance, name);
  return new DiskRecord(machine, instance, name, copiesInitial ? frozenCopyOf(initial) : initial);
};

/** The declared records and logs of an instance, by name. */
export const makeDisk = (machine: MachineContext, instance: Instance, copiesInitial: boolean): object => {
  const declared = instance.module.disk;
  if (declared === undefined) return {};
  return Object.fromEntries(
    Object.entries(declared).map(([name, initial]) => [
      name,
      makeCell(machine, instance, name, initial, copiesInitial),
    ]),
  );
};
