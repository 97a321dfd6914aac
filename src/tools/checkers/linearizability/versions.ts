import type { RegisterAccess } from "../specifications/register-view.ts";
import { Interner } from "./transitions.ts";

/*
 * Recovers the reads-from relation of a register from its values. Every write or append creates a version. If values
 * are unique, each read identifies the version it observed. A successful compare-and-set also reveals which version it
 * replaced, and a read of a list or string reveals the order of the appends that built it.
 */

export const initialVersion = 0;
/** Marks an operation that has no version, or a value that no operation wrote. */
export const noVersion = -1;

/** The versions of a register, and the operations that wrote and read them. */
export interface Versions {
  /** For each operation, the version that it wrote or read. */
  readonly versionOf: Int32Array;
  /** For each version, the operation that wrote it; -1 for the initial version. */
  readonly writers: Int32Array;
  /** For each version, the version that it directly replaced; -1 if that is unknown. */
  readonly predecessor: Int32Array;
  /** For each failed compare-and-set, the version it expected; -1 if that value was never written. */
  readonly differsFrom: ReadonlyMap<number, number>;
  /** Maps each operation with an impossible result to the operations that prove it impossible, itself included. */
  readonly impossible: ReadonlyMap<number, readonly number[]>;
}

/**
 * Matches each read with the write it observed. Returns `undefined` if that is ambiguous: a value is written twice or
 * equals the initial value, or a string that was read can be split into appends in two ways.
 */
export const versionsOf = (accesses: readonly RegisterAccess[], initial: unknown): Versions | undefined => {
  const resolver = new VersionResolver(accesses, initial);
  return resolver.isUnambiguous ? resolver.versions() : undefined;
};

/** Splits a value that was read into the appends that built it. */
interface AppendParser {
  /** The version of a value: `noVersion` if no operations can have produced it, `undefined` if it is ambiguous. */
  versionOf(value: unknown): number | undefined;
}

class VersionResolver {
  readonly #accesses: readonly RegisterAccess[];
  readonly #values = new Interner<unknown>();
  /** Maps the id of a value in `#values` to the version that holds that value. */
  readonly #versions: number[] = [];
  readonly #versionOf: Int32Array;
  readonly #writers: number[] = [-1];
  readonly #predecessors = new Predecessors();
  readonly #parser: AppendParser | undefined;
  isUnambiguous = true;

  constructor(accesses: readonly RegisterAccess[], initial: unknown) {
    this.#accesses = accesses;
    this.#versionOf = new Int32Array(accesses.length).fill(noVersion);
    this.#register(initial, initialVersion);
    const items = new Map<unknown, number>();
    for (let at = 0; at < accesses.length && this.isUnambiguous; at++) this.#addWriter(at, items);
    if (items.size > 0 && this.isUnambiguous) this.#parser = this.#parserFor(items, initial);
  }

  versions(): Versions | undefined {
    const differsFrom = new Map<number, number>();
    const impossible = new Map<number, readonly number[]>();
    for (let at = 0; at < this.#accesses.length; at++) {
      const access = this.#accesses[at]!;
      if (access.kind === "differs") {
        const version = this.#resolve(access.value);
        if (version === undefined) return undefined;
        differsFrom.set(at, version);
      } else if (access.kind === "read" || access.kind === "update") {
        this.#predecessors.setReader(at);
        const found = this.#resolve(access.kind === "read" ? access.value : access.expected);
        if (found === undefined) return undefined;
        if (found === noVersion) impossible.set(at, [at, ...this.#predecessors.contradicting(this.#writers)]);
        else if (access.kind === "read") this.#versionOf[at] = found;
        else this.#predecessors.predecessor[this.#versionOf[at]!] = found;
      }
    }
    return {
      versionOf: this.#versionOf,
      writers: Int32Array.from(this.#writers),
      predecessor: Int32Array.from(this.#predecessors.predecessor),
      differsFrom,
      impossible,
    };
  }

  #addWriter(at: number, items: Map<unknown, number>): void {
    const access = this.#accesses[at]!;
    if (access.kind === "write" || access.kind === "update") {
      const version = this.#newVersion(at);
      if (!this.#register(access.value, version)) this.isUnambiguous = false;
    } else if (access.kind === "append") {
      const { item } = access;
      const isScalar = typeof item === "string" || typeof item === "number" || typeof item === "boolean";
      if (!isScalar || item === "" || items.has(item)) this.isUnambiguous = false;
      else items.set(item, this.#newVersion(at));
    }
  }

  #newVersion(writer: number): number {
    const version = this.#writers.push(writer) - 1;
    this.#predecessors.predecessor.push(-1);
    this.#versionOf[writer] = version;
    return version;
  }

  /** Registers the version of a value. Returns false if the value already has one. */
  #register(value: unknown, version: number): boolean {
    const id = this.#values.idOf(value);
    if (this.#versions[id] !== undefined) return false;
    this.#versions[id] = version;
    return true;
  }

  #resolve(value: unknown): number | undefined {
    return this.#parser === undefined ? this.#known(value) : this.#parser.versionOf(value);
  }

  #known(value: unknown): number {
    return this.#versions[this.#values.idOf(value)] ?? noVersion;
  }

  /** Chooses the parser for lists or for strings. If the values fit neither, it marks the history as ambiguous. */
  #parserFor(items: ReadonlyMap<unknown, number>, initial: unknown): AppendParser | undefined {
    const written = this.#accesses.flatMap((access) => (access.kind === "write" ? [access.value] : []));
    const context = { items, predecessors: this.#predecessors, known: (value: unknown) => this.#known(value) };
    // Appends mixed with compare-and-sets are not supported. The string that a compare-and-set expects may never have
    // existed, so it says nothing about the order of appends.
    if (this.#accesses.some(({ kind }) => kind === "update" || kind === "differs")) this.isUnambiguous = false;
    if (Array.isArray(initial) && initial.length === 0 && written.length === 0) return new ListParser(context);
    const isText = (value: unknown): value is string => typeof value === "string" && value !== "";
    if ((initial === "" || initial === null) && written.every(isText) && [...items.keys()].every(isText)) {
      return new StringParser(context, initial, written as readonly string[]);
    }
    this.isUnambiguous = false;
    return undefined;
  }
}

/** What a read reveals: the appends that followed the version `start`, in their order. */
interface Sequence {
  readonly start: number;
  readonly versions: readonly number[];
}

/** Records the predecessor of each version, and the read that revealed it. */
class Predecessors {
  /** For each version, its predecessor; -1 while unknown. */
  readonly predecessor: number[] = [-1];
  /**
   * `#readerOf` maps a version to the read that revealed its predecessor. `#sequences` maps such a read to the sequence
   * of versions that it revealed.
   */
  readonly #readerOf: number[] = [];
  readonly #sequences = new Map<number, Sequence>();
  #reader = -1;
  #contradicted: readonly [version: number, sequence: Sequence] | undefined;

  /** Sets the read operation that later `record` calls take their versions from. */
  setReader(reader: number): void {
    this.#reader = reader;
    this.#contradicted = undefined;
  }

  /** Records that `versions` followed `start` in this order. Returns false if an earlier read contradicts that. */
  record(versions: readonly number[], start: number): boolean {
    const sequence = { start, versions };
    let before = start;
    for (const version of versions) {
      const known = this.predecessor[version]!;
      if (known >= 0 && known !== before) {
        this.#contradicted = [version, sequence];
        return false;
      }
      if (known < 0) {
        this.predecessor[version] = before;
        this.#readerOf[version] = this.#reader;
        this.#sequences.set(this.#reader, sequence);
      }
      before = version;
    }
    return true;
  }

  /**
   * After `record` has returned false, lists the conflicting operations: the earlier read that saw a different order,
   * and the writes that either of the two reads observed.
   */
  contradicting(writers: readonly number[]): readonly number[] {
    if (this.#contradicted === undefined) return [];
    const [version, sequence] = this.#contradicted;
    const other = this.#readerOf[version]!;
    const seen = [sequence, this.#sequences.get(other)!].flatMap(({ start, versions }) => [start, ...versions]);
    return [other, ...seen.filter((one) => one !== initialVersion).map((one) => writers[one]!)];
  }
}

interface ParserContext {
  /** For each appended item, the version that its append created. */
  readonly items: ReadonlyMap<unknown, number>;
  /** Updated as values are parsed. */
  readonly predecessors: Predecessors;
  known(value: unknown): number;
}

/** Parses lists. The last item identifies the version, and each item's predecessor is the item before it. */
class ListParser implements AppendParser {
  readonly #context: ParserContext;

  constructor(context: ParserContext) {
    this.#context = context;
  }

  versionOf(value: unknown): number | undefined {
    if (!Array.isArray(value)) return noVersion;
    const { items, predecessors } = this.#context;
    const versions: number[] = [];
    for (const item of value as readonly unknown[]) {
      const version = items.get(item);
      if (version === undefined) return noVersion;
      versions.push(version);
    }
    return predecessors.record(versions, initialVersion) ? (versions.at(-1) ?? initialVersion) : noVersion;
  }
}

/**
 * The parser remembers this many recent strings. If a new string starts with one of them, that part is not parsed
 * again.
 */
const recentMax = 4;

/**
 * Splits a string that was read into the operations that built it: a written value (or the empty string), followed by
 * appended pieces. Dynamic programming over prefix lengths counts the possible splits. A string with more than one is
 * ambiguous.
 */
class StringParser implements AppendParser {
  readonly #context: ParserContext;
  readonly #lengths: readonly number[];
  readonly #writtenLengths: ReadonlySet<number>;
  /** The version of the empty string. */
  readonly #empty: number;
  /**
   * Recently parsed strings. Each can be split in only one way, so a string that starts with one of them needs only its
   * remainder parsed.
   */
  readonly #recent: { readonly text: string; readonly version: number }[] = [];

  constructor(context: ParserContext, initial: string | null, written: readonly string[]) {
    this.#context = context;
    this.#lengths = [...new Set([...context.items.keys()].map((item) => (item as string).length))];
    this.#writtenLengths = new Set(written.map((text) => text.length));
    this.#empty = initial === "" ? initialVersion : noVersion;
  }

  versionOf(value: unknown): number | undefined {
    if (typeof value !== "string") return this.#context.known(value);
    if (value === "") return this.#empty;
    const parse = this.#parse(value);
    if (parse === undefined || parse === noVersion) return parse;
    if (!this.#context.predecessors.record(parse.versions, parse.start)) return noVersion;
    const version = parse.versions.at(-1) ?? parse.start;
    this.#recent.unshift({ text: value, version });
    this.#recent.length = Math.min(this.#recent.length, recentMax);
    return version;
  }

  /** The only parse of a string; `noVersion` if there is none, `undefined` if there are several. */
  #parse(text: string): Sequence | -1 | undefined {
    const starts = new Map<number, number>();
    const pieces = new Map<number, readonly number[]>();
    this.#explore(text, starts, pieces);
    // The number of parses of each prefix, capped at 2.
    const parseCounts = new Map<number, number>();
    for (const length of [...pieces.keys()].sort((a, b) => a - b)) {
      let count = starts.has(length) ? 1 : 0;
      for (const piece of pieces.get(length)!) count += parseCounts.get(length - piece)!;
      parseCounts.set(length, Math.min(2, count));
    }
    if (parseCounts.get(text.length) !== 1) return parseCounts.get(text.length) === 0 ? noVersion : undefined;
    const versions: number[] = [];
    let length = text.length;
    while (!starts.has(length)) {
      const piece = pieces.get(length)!.find((some) => parseCounts.get(length - some) === 1)!;
      versions.push(this.#context.items.get(text.slice(length - piece, length)) as number);
      length -= piece;
    }
    return { start: starts.get(length) as number, versions: versions.reverse() };
  }

  /**
   * Removes appended pieces from the end of `text` in every possible way. It fills two maps, keyed by the length of the
   * remaining prefix. `starts` holds the prefix's version if the prefix is a known value. `pieces` holds the lengths of
   * the appended pieces that the prefix ends with.
   */
  #explore(text: string, starts: Map<number, number>, pieces: Map<number, readonly number[]>): void {
    const waiting = [text.length];
    const seen = new Set(waiting);
    for (let length = waiting.pop(); length !== undefined; length = waiting.pop()) {
      const { version, isFinal } = this.#startOf(text, length);
      if (version !== noVersion) starts.set(length, version);
      const found: number[] = [];
      pieces.set(length, found);
      for (const piece of isFinal ? [] : this.#lengths) {
        if (piece > length || !this.#context.items.has(text.slice(length - piece, length))) continue;
        found.push(piece);
        if (seen.has(length - piece)) continue;
        seen.add(length - piece);
        waiting.push(length - piece);
      }
    }
  }

  /**
   * Looks up the first `length` characters of `text` as a known value: empty, recently parsed, or written. `isFinal`
   * means that this prefix need not be split further.
   */
  #startOf(text: string, length: number): { readonly version: number; readonly isFinal: boolean } {
    if (length === 0) return { version: initialVersion, isFinal: true };
    const recent = this.#recent.find((one) => one.text.length === length && text.startsWith(one.text));
    if (recent !== undefined) return { version: recent.version, isFinal: true };
    const version = this.#writtenLengths.has(length) ? this.#context.known(text.slice(0, length)) : noVersion;
    return { version, isFinal: false };
  }
}
