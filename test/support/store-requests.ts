import { decode, encode } from "../../src/model/index.ts";
import {
  type Keys,
  type KeyValueCompare,
  type KeyValueOperation,
  type KeyValueState,
  type RangeRequest,
  type StoreCommand,
  storeMachine,
} from "../../src/service/store/index.ts";
import { Random } from "../chaos/harness/random.ts";

const keys = ["\x01", "a", "a\0", "a/1", "a/2", "ab", "b", "b\xff", "c", "\x80", "\xff", "\xff\xff"];
const values = ["", "1", "10", "2", "\0", "\xfe\xff", "long ".repeat(30)];

/** A store with leases and history, and a generator of random requests based on its state. */
export class RandomStore {
  readonly random: Random;
  readonly machine: ReturnType<typeof storeMachine>;
  state: KeyValueState;

  constructor(seed: number, limits: Parameters<typeof storeMachine>[0] = {}) {
    this.random = new Random(seed);
    this.machine = storeMachine(limits);
    this.state = this.machine.init();
    this.machine.enable!(this.state, "coordination");
  }

  apply(command: StoreCommand, state: KeyValueState = this.state): ReturnType<RandomStore["machine"]["apply"]> {
    return this.machine.apply(state, command, { index: 1, place: 0, timeMs: 0 });
  }

  /** Copies a state by taking a snapshot and restoring it. */
  restored(state: KeyValueState = this.state): KeyValueState {
    const { slicing, version, init } = this.machine;
    const view = slicing!.view(state);
    let copy = init();
    let cursor: string | null = null;
    do {
      const { chunk, next } = slicing!.slice(view, cursor);
      copy = slicing!.restore(copy, decode(encode(chunk)), version);
      cursor = next;
    } while (cursor !== null);
    return copy;
  }

  /** Reads a range in parts and joins them. */
  read(request: RangeRequest): ReturnType<RandomStore["machine"]["query"]> {
    const { part, join } = this.machine.parts!;
    const parts = [part(this.state, request, null)];
    while (parts.at(-1)!.next !== null) parts.push(part(this.state, request, parts.at(-1)!.next));
    return join(parts.map(({ result }) => result));
  }

  oneIn(count: number): boolean {
    return this.random.below(count) === 0;
  }

  /** A random revision: usually a recent one, sometimes a future one. */
  revision(): number {
    return Math.max(1, this.state.revision + 1 - this.random.below(this.random.pick([10, 40, 200])));
  }

  /** A random recent lease id, which is usually still alive. */
  lease(): number {
    return Math.max(1, (this.state.coordination?.lastLease ?? 0) - this.random.below(4));
  }

  /** One key, or a range that has an end and is not empty. */
  boundedKeys(): Keys {
    const [key, end] = [this.random.pick(keys), this.random.pick(keys)];
    return key < end && this.oneIn(2) ? { key, end } : { key };
  }

  keys(): Keys {
    return this.oneIn(2)
      ? this.boundedKeys()
      : { key: this.random.pick(["\0", ...keys]), end: this.oneIn(2) ? "\0" : this.random.pick(keys) };
  }

  range(readsPast = true): RangeRequest {
    const { random } = this;
    const filter = random.pick(["modRevisionMin", "modRevisionMax", "createRevisionMin", "createRevisionMax"]);
    return {
      ...this.keys(),
      limit: random.pick([0, 0, 1, 3]),
      keysOnly: this.oneIn(6),
      countOnly: this.oneIn(10),
      ...(readsPast && this.oneIn(2) && { revision: this.revision() }),
      ...(this.oneIn(4) && { [filter]: this.revision() }),
      ...(this.oneIn(2) && {
        sort: { by: random.pick(["key", "value", "create", "mod", "version"] as const), descending: this.oneIn(2) },
      }),
    };
  }

  command(): StoreCommand {
    const roll = this.random.below(200);
    if (roll < 85) return this.#put(true);
    if (roll < 100) return { kind: "delete", ...this.keys(), previous: this.oneIn(2) };
    if (roll < 180) return this.#transaction(2, this.oneIn(4));
    if (roll < 187) return { kind: "grant", ttlMs: this.random.pick([7_200_000, 36_000_000]) };
    if (roll < 198) return { kind: this.oneIn(2) ? "renew" : "revoke", lease: this.lease() };
    return { kind: "compact", revision: this.revision() };
  }

  #put(hasLeases: boolean): KeyValueOperation {
    const key = this.oneIn(300) ? "" : this.random.pick(keys);
    return {
      kind: "put",
      key,
      value: this.random.pick(values),
      previous: this.oneIn(2),
      ...(hasLeases && this.oneIn(3) && { lease: this.lease() }),
    };
  }

  #compare(): KeyValueCompare {
    const { random } = this;
    const wanted = random.pick([
      { target: "value", value: random.pick(values) },
      { target: "version", value: random.below(4) },
      { target: "lease", value: random.pick([0, this.lease()]) },
      { target: random.pick(["create", "mod"] as const), value: random.pick([0, this.revision()]) },
    ] as const);
    return { ...this.keys(), relation: random.pick(["=", "!=", "<", ">"] as const), ...wanted };
  }

  #transaction(depth: number, readsPast: boolean): KeyValueOperation {
    const some = <T>(countMax: number, make: () => T): T[] =>
      Array.from({ length: this.random.below(countMax + 1) }, make);
    const branch = (): KeyValueOperation[] => [
      ...(depth > 0 && this.oneIn(3) ? [this.#transaction(depth - 1, readsPast)] : []),
      ...some(3, (): KeyValueOperation => {
        if (this.oneIn(6)) return { kind: "delete", ...this.boundedKeys(), previous: this.oneIn(2) };
        // A request gets either leases or past revisions, so the order in which errors are detected doesn't matter.
        return this.oneIn(2)
          ? ({ ...this.#put(!readsPast), key: this.random.pick(keys) } as KeyValueOperation)
          : { kind: "range", ...this.range(readsPast) };
      }),
    ];
    return { kind: "transaction", compare: some(2, () => this.#compare()), success: branch(), failure: branch() };
  }
}
