/** Consecutive entries of one log in one segment. */
interface Run {
  readonly segment: number;
  from: number;
  count: number;
  bytes: number;
}

/** A record or log of a module, and the segments with its live data. */
export interface LiveItem {
  readonly path: string;
  readonly name: string;
  /** Its number in the current segment; only valid if `era` equals that of the index. */
  slot: number;
  era: number;
  /** The segment with the latest value; -1 if it was never set. */
  recordSegment: number;
  recordBytes: number;
  /**
   * The segment that records the log's first index, or -1 if the log was never truncated from below. `cut` is that
   * index.
   */
  cutSegment: number;
  cut: number;
  readonly runs: Run[];
}

/** Approximate size of an operation without its value. */
const operationBytes = 8;

/**
 * Tracks how much of each segment is live, and which items need it. A segment without live data can be deleted; one
 * with little is compacted.
 */
export class LiveIndex {
  /** The current segment. */
  segment = 0;
  /** Incremented with each new segment, since numbers of items are valid in one segment only. */
  era = 0;
  readonly #items = new Map<string, Map<string, LiveItem>>();
  readonly #bytes = new Map<number, number>();
  readonly #holders = new Map<number, Set<LiveItem>>();
  #total = 0;

  /** Bytes of live data in all segments. */
  get bytes(): number {
    return this.#total;
  }

  /** Finds or creates an item. */
  item(path: string, name: string): LiveItem {
    let names = this.#items.get(path);
    if (names === undefined) {
      names = new Map();
      this.#items.set(path, names);
    }
    let item = names.get(name);
    if (item === undefined) {
      item = {
        path,
        name,
        slot: 0,
        era: -1,
        recordSegment: -1,
        recordBytes: 0,
        cutSegment: -1,
        cut: 0,
        runs: [],
      };
      names.set(name, item);
    }
    return item;
  }

  /** Any item at a path, or undefined. */
  anyAt(path: string): LiveItem | undefined {
    return this.#items.get(path)?.values().next().value;
  }

  /** Assigns a number for the current segment. */
  number(item: LiveItem, slot: number): void {
    item.slot = slot;
    item.era = this.era;
  }

  /** Records a new value in the current segment. */
  set(item: LiveItem, bytes: number): void {
    if (item.recordSegment >= 0) this.#count(item.recordSegment, -item.recordBytes);
    item.recordSegment = this.segment;
    item.recordBytes = bytes + operationBytes;
    this.#hold(item, item.recordBytes);
  }

  /** Records an entry in the current segment: a new one, or an old one that was rewritten. */
  put(item: LiveItem, index: number, value: number): void {
    const { runs } = item;
    const bytes = value + operationBytes;
    const last = runs.at(-1);
    if (last === undefined || index >= last.from + last.count) this.#extend(runs, runs.length, index, bytes);
    else this.#move(runs, index, bytes);
    this.#hold(item, bytes);
  }

  /** Drops the entries from an index on. */
  cutFrom({ runs }: LiveItem, index: number): void {
    for (let last = runs.at(-1); last !== undefined && last.from + last.count > index; last = runs.at(-1)) {
      this.#shrink(last, last.from + last.count - Math.max(last.from, index));
      if (last.count > 0) return;
      runs.pop();
    }
  }

  /** Drops the entries before an index. The new first index itself is live data. */
  cutBefore(item: LiveItem, index: number): void {
    const { runs } = item;
    if (item.cutSegment >= 0) this.#count(item.cutSegment, -operationBytes);
    item.cutSegment = this.segment;
    item.cut = Math.max(item.cut, index);
    this.#hold(item, operationBytes);
    for (let first = runs[0]; first !== undefined && first.from < index; first = runs[0]) {
      const gone = Math.min(first.count, index - first.from);
      this.#shrink(first, gone);
      first.from += gone;
      if (first.count > 0) return;
      runs.shift();
    }
  }

  /** Drops everything at a path. Returns the dropped items. */
  forget(path: string): readonly LiveItem[] {
    const items = [...(this.#items.get(path)?.values() ?? [])];
    for (const item of items) {
      if (item.recordSegment >= 0) this.#count(item.recordSegment, -item.recordBytes);
      if (item.cutSegment >= 0) this.#count(item.cutSegment, -operationBytes);
      for (const { segment, bytes } of item.runs) this.#count(segment, -bytes);
      item.runs.length = 0;
      for (const holders of this.#holders.values()) holders.delete(item);
    }
    this.#items.delete(path);
    return items;
  }

  /** An item with live data in this segment; undefined if there is none, and the segment can be deleted. */
  holder(segment: number): LiveItem | undefined {
    const holders = this.#holders.get(segment);
    for (const item of holders ?? []) {
      const { recordSegment, cutSegment, runs } = item;
      if (recordSegment === segment || cutSegment === segment || runs.some((run) => run.segment === segment))
        return item;
      holders?.delete(item);
    }
    return undefined;
  }

  /** A segment was deleted. */
  drop(segment: number): void {
    this.#holders.delete(segment);
    this.#bytes.delete(segment);
  }

  /** Bytes of live data in a segment. */
  bytesIn(segment: number): number {
    return this.#bytes.get(segment) ?? 0;
  }

  #hold(item: LiveItem, bytes: number): void {
    this.#count(this.segment, bytes);
    let holders = this.#holders.get(this.segment);
    if (holders === undefined) {
      holders = new Set();
      this.#holders.set(this.segment, holders);
    }
    holders.add(item);
  }

  #count(segment: number, bytes: number): void {
    this.#bytes.set(segment, (this.#bytes.get(segment) ?? 0) + bytes);
    this.#total += bytes;
  }

  /** The length of single entries is not stored, so bytes are subtracted in proportion. */
  #shrink(run: Run, count: number): number {
    const bytes = count === run.count ? run.bytes : Math.floor((run.bytes * count) / run.count);
    run.count -= count;
    run.bytes -= bytes;
    this.#count(run.segment, -bytes);
    return bytes;
  }

  /** Appends an entry to the run before `at`, or starts a new run there. */
  #extend(runs: Run[], at: number, index: number, bytes: number): void {
    const before = runs[at - 1];
    if (before !== undefined && before.segment === this.segment && before.from + before.count === index) {
      before.count++;
      before.bytes += bytes;
    } else runs.splice(at, 0, { segment: this.segment, from: index, count: 1, bytes });
  }

  /** Moves an entry from an older segment to the current one. */
  #move(runs: Run[], index: number, bytes: number): void {
    let at = runs.findIndex((run) => index < run.from + run.count);
    const run = runs[at]!;
    if (index >= run.from) {
      const before = index - run.from;
      const beforeBytes = this.#shrinkFront(run, before);
      this.#shrink(run, 1);
      run.from++;
      if (before > 0)
        runs.splice(at++, 0, { segment: run.segment, from: index - before, count: before, bytes: beforeBytes });
      if (run.count === 0) runs.splice(at, 1);
    }
    this.#extend(runs, at, index, bytes);
  }

  /** Splits the first entries off a run. Their bytes stay counted in the same segment. */
  #shrinkFront(run: Run, count: number): number {
    if (count === 0) return 0;
    const bytes = this.#shrink(run, count);
    this.#count(run.segment, bytes);
    run.from += count;
    return bytes;
  }
}

/** The first run of an item's entries that lies in a segment. */
export const runIn = ({ runs }: LiveItem, segment: number): LiveItem["runs"][number] | undefined =>
  runs.find((run) => run.segment === segment);
