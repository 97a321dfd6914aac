import type { NodeId } from "../../../model/index.ts";
import type { Monitor } from "../properties/monitor.ts";
import type { Atoms } from "../states/atoms.ts";
import { IntBuffer } from "../states/int-buffer.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";

const itself = (state: number): number => state;

/** A permutation of the processes: the new id of each. */
type Permutation = readonly NodeId[];

/** The maximum number of permutations to try per state. It allows 5 interchangeable processes. */
export const permutationsMax = 120;

const orderings = (items: readonly NodeId[]): readonly (readonly NodeId[])[] =>
  items.length <= 1
    ? [items]
    : items.flatMap((first) => orderings(items.filter((item) => item !== first)).map((rest) => [first, ...rest]));

/** All permutations that keep each process within its group. The identity comes first. */
export const groupPermutationsOf = (nodes: number, groups: readonly (readonly NodeId[])[]): readonly Permutation[] =>
  groups.reduce<readonly Permutation[]>(
    (before, group) =>
      before.flatMap((permutation) =>
        orderings(group).map((permuted) => {
          const renamed = [...permutation];
          for (const [at, node] of group.entries()) renamed[node] = permuted[at]!;
          return renamed;
        }),
      ),
    [Array.from({ length: nodes }, (_, node) => node)],
  );

/**
 * What has been inferred so far: the images of atoms (what each atom becomes under each permutation), and the steps
 * that have already been checked.
 */
interface Learned {
  /** By permutation and atom: 1 + the image of the atom, or 0 if it is not known. */
  readonly images: readonly IntBuffer[];
  readonly rows: Set<number>;
  readonly owns: Set<number>;
  readonly monitorRows: Set<number>;
  refusal: string | null;
}

/**
 * Symmetry reduction, with the symmetry inferred and checked during the search. The *image* of an atom is what the atom
 * becomes when the processes are permuted. Protocols do not declare how to permute their states, so images are inferred
 * from steps: if `s` on event `e` moves to `t` and sends `m`, then the image of `s` on the image of `e` must move to
 * the image of `t` and send the image of `m`. Monitor transitions are checked in the same way. A contradiction refutes
 * the symmetry. Otherwise each permutation maps runs to runs and violations to violations, so one state per orbit is
 * enough.
 *
 * A process's inputs are permuted along with the process. For example, it makes no difference which of two proposers
 * has the value "v1".
 */
export class Symmetry {
  low = 0;
  high = 0;
  /** The orbit size of the state that was last passed to `fingerprint`. */
  orbit = 1;
  readonly #permutations: readonly Permutation[];
  /**
   * The images of the original local states, before any were merged. `#learned` is normally the same object as
   * `#exact`. While a reduction is active, `#learned` is a separate copy that holds the images of representatives.
   */
  readonly #exact: Learned;
  #learned: Learned;
  #of: (state: number) => number = itself;
  /** `#between[from][to]` is the permutation that maps an image under `from` to the image under `to`. */
  readonly #between: readonly (readonly number[])[];
  readonly #atoms: Atoms;
  readonly #local: LocalTransitions;
  readonly #monitor: Monitor;

  constructor(permutations: readonly Permutation[], atoms: Atoms, local: LocalTransitions, monitor: Monitor) {
    this.#permutations = permutations;
    this.#exact = {
      images: permutations.map(() => new IntBuffer()),
      rows: new Set(),
      owns: new Set(),
      monitorRows: new Set(),
      refusal: null,
    };
    this.#learned = this.#exact;
    this.#atoms = atoms;
    this.#local = local;
    this.#monitor = monitor;
    const keys = new Map(permutations.map((permutation, at) => [permutation.join(), at]));
    this.#between = permutations.map((from) =>
      permutations.map((to) => {
        const renamed: NodeId[] = [];
        for (const [node, name] of from.entries()) renamed[name] = to[node]!;
        return keys.get(renamed.join())!;
      }),
    );
  }

  /** Why the symmetry was refuted, or null. */
  get refusal(): string | null {
    return this.#learned.refusal;
  }

  /**
   * Replaces every image with its representative under a reduction. Whatever is inferred from now on is discarded by
   * `dropRepresentatives`.
   */
  useRepresentatives(of: (state: number) => number): void {
    const { images, rows, owns, monitorRows, refusal } = this.#exact;
    const representative = images.map((column) => {
      const copy = new IntBuffer();
      for (let atom = 0; atom < column.length; atom++)
        copy.push(column.at(atom) === 0 ? 0 : of(column.at(atom) - 1) + 1);
      return copy;
    });
    this.#of = of;
    this.#learned = {
      images: representative,
      rows: new Set(rows),
      owns: new Set(owns),
      monitorRows: new Set(monitorRows),
      refusal,
    };
  }

  /** Returns to the images of unmerged local states. */
  dropRepresentatives(): void {
    this.#of = itself;
    this.#learned = this.#exact;
  }

  /** Must be called when the monitor is reset, because its rows are renumbered. */
  resetMonitorRows(): void {
    this.#exact.monitorRows.clear();
    this.#learned.monitorRows.clear();
  }

  /** Whether the images of an atom are known. */
  knows(atom: number): boolean {
    const [, column] = this.#learned.images;
    return column === undefined || (atom < column.length && column.at(atom) !== 0);
  }

  /** The images of a local state and an event under every permutation, including the identity. */
  imagesOf(state: number, event: number): readonly (readonly [state: number, event: number])[] {
    return this.#permutations.map((_, at) => [this.#image(at, state), this.#image(at, event)]);
  }

  /** Refutes the symmetry. The first reason is kept. */
  refuse(why: string): void {
    this.#learned.refusal ??= why;
  }

  /** Declares that the given atoms, one per process, are images of each other. This seeds the inference. */
  identify(atoms: readonly number[]): void {
    for (const [at, permutation] of this.#permutations.entries())
      for (const [node, atom] of atoms.entries()) this.#link(at, atom, atoms[permutation[node]!]!);
  }

  /** Declares that every permutation maps an atom to itself. */
  fix(atom: number): void {
    for (let at = 0; at < this.#permutations.length; at++) this.#link(at, atom, atom);
  }

  /** Infers images from a local step and its permuted counterparts. */
  learnRow(state: number, event: number, row: number): void {
    if (this.#learned.rows.has(row)) return;
    const rows = this.#permutations.map((_, at) => this.#local.row(this.#image(at, state), this.#image(at, event)));
    for (const each of rows) this.#learned.rows.add(each);
    this.#pairwise((between, from, to) => this.#linkRows(between, rows[from]!, rows[to]!));
  }

  /** Infers the images of the local events of a state. */
  learnOwn(state: number): void {
    if (this.#learned.owns.has(state)) return;
    const states = this.#permutations.map((_, at) => this.#image(at, state));
    for (const each of states) this.#learned.owns.add(each);
    const firsts = states.map((each) => this.#local.ownOf(each));
    const { own, ownCount } = this.#local;
    this.#pairwise((between, from, to) => {
      const count = ownCount.at(states[from]!);
      if (count !== ownCount.at(states[to]!))
        return this.refuse("the processes have different numbers of enabled events");
      for (let at = 0; at < count; at++) this.#link(between, own.at(firsts[from]! + at), own.at(firsts[to]! + at));
    });
  }

  /** Infers images from a monitor transition and its permuted counterparts. */
  learnMonitorRow(monitorState: number, observed: number, row: number): void {
    if (this.#learned.monitorRows.has(row)) return;
    const monitorRows = this.#permutations.map((_, at) =>
      this.#monitor.next(this.#image(at, monitorState), this.#image(at, observed)),
    );
    for (const each of monitorRows) this.#learned.monitorRows.add(each);
    const brokenBy = (at: number): string =>
      this.#monitor
        .violations(monitorRows[at]!)
        .map(({ property }) => property)
        .join();
    this.#pairwise((between, from, to) => {
      this.#link(between, this.#monitor.to(monitorRows[from]!), this.#monitor.to(monitorRows[to]!));
      if (brokenBy(from) !== brokenBy(to)) this.refuse("a property distinguishes the processes");
    });
  }

  /**
   * Sets `low` and `high` to the canonical fingerprint of a state without its budgets: the minimum over all
   * permutations. Also sets `orbit`.
   */
  fingerprint(
    locals: Int32Array,
    from: number,
    nodes: number,
    monitorState: number,
    items: Int32Array,
    count: number,
  ): void {
    let stabilizerSize = 0;
    const { images } = this.#learned;
    for (const [at, { data }] of images.entries()) {
      const { low, high } = this.#atoms;
      const monitor = data[monitorState]! - 1;
      let sumLow = low.data[monitor]!;
      let sumHigh = high.data[monitor]!;
      for (let index = from; index < from + nodes; index++) {
        const image = data[locals[index]!]! - 1;
        sumLow = (sumLow + low.data[image]!) | 0;
        sumHigh = (sumHigh + high.data[image]!) | 0;
      }
      for (let index = 0; index < count; index++) {
        const image = data[items[index]!]! - 1;
        sumLow = (sumLow + low.data[image]!) | 0;
        sumHigh = (sumHigh + high.data[image]!) | 0;
      }
      if (at > 0 && sumHigh === this.high && sumLow === this.low) stabilizerSize++;
      if (at > 0 && (sumHigh > this.high || (sumHigh === this.high && sumLow >= this.low))) continue;
      this.low = sumLow;
      this.high = sumHigh;
      stabilizerSize = 1;
    }
    this.orbit = images.length / stabilizerSize;
  }

  #pairwise(link: (between: number, from: number, to: number) => void): void {
    for (const [from, row] of this.#between.entries())
      for (const [to, between] of row.entries()) link(between, from, to);
  }

  #linkRows(between: number, from: number, to: number): void {
    const local = this.#local;
    const count = local.rowCount.at(from);
    if (count !== local.rowCount.at(to))
      return this.refuse("a step has a different number of outcomes at another process");
    for (let at = 0; at < count; at++)
      this.#linkOutcomes(between, local.rowFirst.at(from) + at, local.rowFirst.at(to) + at);
  }

  #linkOutcomes(between: number, from: number, to: number): void {
    const { to: leads, observed, thrown, sendsAt, sendsCount } = this.#local;
    this.#link(between, leads.at(from), leads.at(to));
    if ((thrown.at(from) === 0) !== (thrown.at(to) === 0))
      this.refuse("a step throws at one process but not at another");
    if ((observed.at(from) === 0) !== (observed.at(to) === 0))
      this.refuse("a step is visible to a property at one process but not at another");
    if (observed.at(from) !== 0 && observed.at(to) !== 0) this.#link(between, observed.at(from), observed.at(to));
    if (sendsCount.at(from) !== sendsCount.at(to))
      return this.refuse("a step sends a different number of messages at another process");
    this.#linkSends(between, sendsAt.at(from), sendsAt.at(to), sendsCount.at(from));
  }

  /**
   * Matches the messages that a step sends with those of its permuted counterpart. Each message is paired with the
   * first unpaired message to the permuted receiver.
   */
  #linkSends(between: number, from: number, to: number, count: number): void {
    const { sends, receiver } = this.#local;
    const permutation = this.#permutations[between]!;
    const taken = new Set<number>();
    for (let at = from; at < from + count; at++) {
      const message = sends.at(at);
      const wanted = permutation[receiver.at(message) - 1]! + 1;
      let found = to;
      while (found < to + count && (taken.has(found) || receiver.at(sends.at(found)) !== wanted)) found++;
      if (found === to + count) return this.refuse("a step sends to different receivers at another process");
      taken.add(found);
      this.#link(between, message, sends.at(found));
    }
  }

  #link(permutation: number, atom: number, image: number): void {
    const column = this.#learned.images[permutation]!;
    const representative = this.#of(image);
    const known = atom < column.length ? column.data[atom]! : 0;
    if (known === representative + 1) return;
    if (known !== 0) return this.refuse("two runs permute the same state or message differently");
    while (column.length <= atom) column.push(0);
    column.data[atom] = representative + 1;
  }

  #image(permutation: number, atom: number): number {
    const column = this.#learned.images[permutation]!;
    const image = atom < column.length ? column.at(atom) : 0;
    if (image === 0) this.refuse("a step has no permuted counterpart");
    return image === 0 ? atom : image - 1;
  }
}
