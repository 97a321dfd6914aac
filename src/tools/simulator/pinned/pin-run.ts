import type { Message, NodeId, TimerBox, Trace } from "../../../model/index.ts";
import type { Item, TimerItem } from "../engine/agenda.ts";
import { type RunOptions, runOnce } from "../engine/run.ts";
import type { RunSource } from "../engine/run-input.ts";
import { TimedAgenda } from "../engine/timed-agenda.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { Fault } from "../faults/fault.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { PinnedSchedule, PinnedStep } from "./pinned-schedule.ts";

type Untimed = Omit<PinnedStep, "atUs">;

interface Sync {
  readonly node: NodeId;
  readonly at: number;
  readonly framesLeft: number;
}

const syncsOf = ({ events, header }: Trace): Sync[] => {
  /** For each node, the position of the last frame that it wrote. */
  const written = header.nodes.map(() => 0);
  const syncs: Sync[] = [];
  for (const { kind, name, node, at, data } of events) {
    if (node === undefined) continue;
    if (kind === "crash") written[node]! -= data as number;
    else if (kind === "disk" && name === "write") written[node]!++;
    else if (kind === "disk") syncs.push({ node, at, framesLeft: Math.max(0, written[node]! - (data as number)) });
  }
  return syncs;
};

/** An agenda that records the inputs of a run as pinned steps. */
class StepLog extends TimedAgenda {
  readonly steps: PinnedStep[] = [];
  windowUs: number | undefined;
  readonly #scripted: readonly Fault[];
  /** The remaining syncs of the traced run, in reverse order, so that `pop` returns the next one. */
  readonly #syncs: Sync[];
  readonly #sinceUs = new WeakMap<Item | TimerBox, number>();
  readonly #booted = new Set<NodeId>();
  readonly #delivered = new WeakSet<Message>();
  /**
   * The candidate step for the item that was popped last. The step is recorded only if the node handles the item. A
   * node that is down or paused does not handle it.
   */
  #offered: Untimed | "restarts" | undefined;
  /**
   * The time of the last recorded step, or undefined if a node has handled something else since. Steps at this same
   * time join its batch.
   */
  #batchUs: number | undefined;
  /** Whether the item that was popped last had been scheduled with no delay. */
  #isAtOnce = false;

  constructor(scripted: readonly Fault[], trace: Trace) {
    super();
    this.#syncs = syncsOf(trace).reverse();
    this.#scripted = scripted;
  }

  override push(time: number, item: Item): void {
    if (item.kind === "heal") this.windowUs ??= Math.round(time);
    if (!this.#sinceUs.has(item)) this.#sinceUs.set(item, this.now);
    super.push(time, item);
  }

  override arm(time: number, until: number, node: NodeId, incarnation: number, box: TimerBox): void {
    this.#sinceUs.set(box, this.now);
    super.arm(time, until, node, incarnation, box);
  }

  override isDue(timer: TimerItem): boolean {
    const { node, box } = timer;
    this.#offered = { kind: "timer", node, id: 0, like: { kind: "timer", box, setUs: this.#sinceUs.get(box)! } };
    this.#isAtOnce = this.#sinceUs.get(box) === this.now;
    return super.isDue(timer);
  }

  override pop(): Item | undefined {
    const item = super.pop();
    this.#offered = item && this.#offerOf(item);
    this.#isAtOnce = (item?.kind === "call" || item?.kind === "message") && this.#sinceUs.get(item) === this.now;
    if (item?.kind === "begin" && !this.#scripted.includes(item.fault)) this.#addFault(item.fault);
    if (item?.kind === "sync") this.#addSync(item.node);
    return item;
  }

  /** Notes that a node has handled the item in progress, or has booted. */
  handled(node: NodeId): void {
    const offered = this.#offered;
    if (!this.#booted.has(node) && this.now === 0) {
      this.#booted.add(node);
      this.steps.unshift({ kind: "delay sync", node, id: 0, atUs: 0 });
    } else if (offered === "restarts") {
      this.#add({ kind: "recover", node, id: 0 });
      this.#add({ kind: "delay sync", node, id: 0 });
    } else if (offered === undefined) this.#batchUs = undefined;
    else this.#add(offered);
    if (typeof offered === "object" && offered.like?.kind === "deliver") this.#delivered.add(offered.like.message);
  }

  #offerOf(item: Item): Untimed | "restarts" | undefined {
    if (item.kind === "recover" || item.kind === "heal") return "restarts";
    if (item.kind === "call") {
      const { node, number: id, origins } = item.running;
      return { kind: "call", node, id, like: { kind: "call", origin: origins[item.next]! } };
    }
    if (item.kind !== "message" || item.from === item.to) return undefined;
    const like = { message: item, sentUs: this.#sinceUs.get(item)!, isCopy: this.#delivered.has(item) };
    return { kind: "deliver", node: item.to, id: 0, like: { kind: "deliver", ...like } };
  }

  #addSync(node: NodeId): void {
    const next = this.#syncs.at(-1);
    if (next?.node !== node || next.at !== this.now / microseconds) return;
    this.#syncs.pop();
    this.#add({ kind: "sync", node, id: next.framesLeft });
    if (next.framesLeft === 0) this.#add({ kind: "delay sync", node, id: 0 });
  }

  #addFault(fault: Fault): void {
    if (fault.kind === "crash") this.#add({ kind: "crash", node: fault.node, id: fault.outputs ?? 0 });
    if (fault.kind === "clock-step") this.#add({ kind: "clock step", node: fault.node, id: fault.byMs });
  }

  #add(step: Untimed): void {
    const lastUs = this.steps.at(-1)?.atUs ?? 0;
    const gapUs = this.#isAtOnce || this.#batchUs === this.now ? 0 : 1;
    const atUs = Math.max(Math.ceil(this.now), lastUs + gapUs);
    this.#batchUs = this.now;
    this.steps.push({ ...step, atUs });
  }
}

/**
 * Records the inputs of a run as a pinned schedule. The steps identify their inputs only by `Likeness`. A run that
 * follows them is close to the original but not identical, so the caller must check that it still shows the behaviour
 * of interest.
 */
export const pinRun = (prepared: Prepared, source: RunSource, trace: Trace, options: RunOptions): PinnedSchedule => {
  const log = new StepLog(prepared.setup.plan ?? [], trace);
  runOnce(prepared, source, { ...options, trace: false, agenda: log, afterStep: (_event, node) => log.handled(node) });
  return { windowUs: log.windowUs!, steps: log.steps };
};
