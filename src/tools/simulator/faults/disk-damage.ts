import { applyFrame, copyImage, type DiskImage, type NodeId, type Write } from "../../../model/index.ts";
import { type DiskLoss, keptRecordsOf, lossRecord, worseLoss } from "../../../model/runtime/disk-loss.ts";
import type { SimulatedNode } from "../engine/simulated-node.ts";
import type { World } from "../engine/world.ts";
import type { DamageForm, Fault } from "./fault.ts";

type Damage = Extract<Fault, { readonly kind: "damaged-disk" }>;

/** Crashes a node if it is up, changes its disk, and restarts it if it was up. */
export type WhileDown = (node: SimulatedNode, change: () => void) => void;

/** If a node has no files, each form of file damage is replaced by the corresponding damage to its log. */
const formWithoutFiles: Partial<Record<DamageForm, DamageForm>> = {
  "flipped bit": "last write",
  "cut file": "cut log",
  "lost file": "lost log",
};

/**
 * Damages disks, at most `f` at a time. It also simulates the recovery that a real host performs at startup: restoring
 * the records that are kept twice, and recording that data was or may have been lost.
 */
export class DiskDamage {
  readonly #world: World;
  readonly #whileDown: WhileDown;
  /** The disks as they were when each fault began. */
  readonly #copies = new Map<Damage, DiskImage>();
  /** The nodes whose logs have really lost synced writes. A node that only had a torn write is not included. */
  readonly #losers = new Set<NodeId>();

  constructor(world: World, whileDown: WhileDown) {
    this.#world = world;
    this.#whileDown = whileDown;
  }

  /**
   * Whether any node has yet to repair lost data, or to confirm that it lost none. To do so, it may need all other
   * nodes to be up.
   */
  get isRepairing(): boolean {
    return this.#world.nodes.some((node) => this.#hasLoss(node) || node.files?.isSpoiled === true);
  }

  begin(fault: Damage): void {
    const node = this.#world.nodes[fault.node]!;
    const form = node.files?.names().length ? fault.form : (formWithoutFiles[fault.form] ?? fault.form);
    if (formWithoutFiles[form] === undefined) this.#copies.set(fault, copyImage(node.disk.durable));
    else if (!this.#mayDamage(node)) return;
    else if (form === "flipped bit") node.files!.flipBit();
    else this.#whileDown(node, () => node.files!.shorten(form === "lost file"));
  }

  end(fault: Damage): void {
    const node = this.#world.nodes[fault.node]!;
    const copy = this.#copies.get(fault);
    this.#copies.delete(fault);
    if (copy === undefined) {
      if (node.files?.scan() === true) this.#whileDown(node, () => undefined);
    } else if (this.#mayDamage(node)) {
      const form = formWithoutFiles[fault.form] ?? fault.form;
      this.#whileDown(node, () => this.#loseWrites(node, form, copy));
    }
  }

  /**
   * Called when a crash has lost unsynced writes. With probability 1/2 it leaves a torn write. The host cannot tell a
   * torn write from damage, so the node is notified of a possible loss.
   */
  mayTear(node: SimulatedNode): void {
    if (!this.#world.input.choices.chance("write torn", node.id, node.incarnation, 0.5)) return;
    if (!this.#hasLoss(node)) this.#losers.delete(node.id);
    this.#startFrom(node, copyImage(node.disk.durable), "possible");
  }

  #loseWrites(node: SimulatedNode, form: DamageForm, copy: DiskImage): void {
    this.#world.recorder.strike(form);
    this.#losers.add(node.id);
    this.#startFrom(node, form === "lost log" ? new Map() : copy, form === "last write" ? "possible" : "certain");
    if (form === "lost log") node.files?.restore(new Map());
    // Update the copies that other faults hold of this disk. Otherwise restoring such a copy would bring the lost
    // writes back.
    for (const fault of this.#copies.keys())
      if (fault.node === node.id) this.#copies.set(fault, copyImage(node.disk.durable));
  }

  #startFrom(node: SimulatedNode, image: DiskImage, loss: DiskLoss): void {
    const writes = [...this.#keptBy(node)].flatMap(([path, names]) =>
      names.flatMap((name): Write[] => {
        const latest = node.disk.durable.get(path)?.records.get(name);
        const value = name === lossRecord ? worseLoss(loss, latest) : latest;
        return value === undefined ? [] : [{ kind: "set", path, name, value }];
      }),
    );
    applyFrame(image, writes);
    node.disk.restore(image);
  }

  #keptBy({ id }: SimulatedNode): ReturnType<typeof keptRecordsOf> {
    return keptRecordsOf(this.#world.input.setup.processes[id]!.stack);
  }

  #hasLoss(node: SimulatedNode): boolean {
    return [...this.#keptBy(node).keys()].some((path) => node.disk.durable.get(path)?.records.get(lossRecord) != null);
  }

  #mayDamage(victim: SimulatedNode): boolean {
    const { nodes, input, healed, recorder } = this.#world;
    const isDamaged = (node: SimulatedNode): boolean =>
      (this.#losers.has(node.id) && this.#hasLoss(node)) || node.files?.isSpoiled === true;
    const others = nodes.filter((node) => node !== victim && (isDamaged(node) || node.stopped)).length;
    if (healed || victim.stopped || this.#keptBy(victim).size === 0 || others >= (input.setup.f ?? 0)) return false;
    recorder.strike("damaged-disk");
    return true;
  }
}
