import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Belief, MemberStatus } from "../../../../course/textbook/membership/swim-types.ts";
import type { NodeId } from "../../../../model/index.ts";
import { CliError } from "../../../../tools/errors/cli-error.ts";
import { exitInterrupted, exitUnavailable } from "../../../../tools/errors/exit-code.ts";
import { ProcessPool } from "../../../../tools/real-processes/process-pool.ts";
import { inputOf } from "../../../../tools/real-processes/real-setup.ts";
import { Relay } from "../../../../tools/real-processes/relay.ts";
import type { ProcessSite } from "../../../../tools/searches/search-task.ts";
import { microseconds } from "../../../../tools/simulator/engine/virtual-time.ts";
import { stopSignals } from "../../../process/signals.ts";
import { StopRequest } from "../../../process/stop-request.ts";
import { prepareJob } from "../../../workers/prepare-job.ts";
import type { MemberList } from "./belief-table.ts";
import type { ListChange, ProtocolFlags } from "./member.ts";

interface Parts {
  readonly relay: Relay;
  readonly pool: ProcessPool;
  readonly stop: StopRequest;
  readonly periodMs: number;
}

/**
 * A group of SWIM members on real processes. It tracks their membership lists through their indications. Times are
 * measured from the start of the run.
 */
export class MemberGroup {
  /** Receives each change of a list. */
  onChange: (change: ListChange) => void = () => undefined;
  readonly #parts: Parts;
  /** The membership list of each member; null while the member is down. */
  readonly #lists: (Map<NodeId, Belief> | null)[];
  #crashedAtMs = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#lists = parts.relay.world.nodes.map(() => new Map());
  }

  get lists(): readonly MemberList[] {
    return this.#lists.map((list, member) => ({ member, list: list && [...list.values()] }));
  }

  /** The time of the last crash. */
  get crashedAtMs(): number {
    return this.#crashedAtMs;
  }

  /** Ends a member by SIGKILL. */
  async kill(node: NodeId): Promise<void> {
    const { relay } = this.#parts;
    relay.intervene(() => relay.faults.schedule({ kind: "crash", at: relay.nowUs / microseconds, node }));
    await this.until("a member has crashed", () => this.#lists[node] === null);
  }

  async restart(node: NodeId): Promise<void> {
    const { relay, pool, stop } = this.#parts;
    await pool.reserve(1, () => stop.isReceived);
    this.#follow();
    relay.intervene(() => relay.faults.recover(relay.world.nodes[node]!));
    this.#lists[node] = new Map();
  }

  /** Lets a member announce that it leaves, and ends it three periods later. */
  async leave(node: NodeId): Promise<void> {
    this.#parts.relay.request(node, { request: "leave", args: [] });
    await this.wait(3);
    await this.kill(node);
  }

  /** Whether all running members have the same entry for `member`, with one of the given statuses. */
  agreeOn(member: NodeId, ...statuses: readonly MemberStatus[]): boolean {
    const beliefs = this.#lists.flatMap((list) => (list === null ? [] : [list.get(member)]));
    return beliefs.every(
      (belief) => belief !== undefined && statuses.includes(belief[1]) && belief[2] === beliefs[0]?.[2],
    );
  }

  wait(periods: number): Promise<void> {
    const endMs = performance.now() + periods * this.#parts.periodMs;
    return this.until("some periods have passed", () => performance.now() >= endMs);
  }

  /** Waits for a condition, for at most 30 seconds and 100 periods. */
  async until(what: string, isMet: () => boolean): Promise<void> {
    const endMs = performance.now() + 30_000 + 100 * this.#parts.periodMs;
    for (this.#follow(); !isMet(); this.#follow()) {
      if (performance.now() > endMs)
        throw new CliError(
          exitUnavailable,
          `timed out waiting until ${what}. If the machine is busy, raise --period-ms.`,
        );
      await sleep(5);
    }
  }

  #follow(): void {
    const { relay, stop } = this.#parts;
    if (stop.isReceived) throw new CliError(exitInterrupted, "interrupted.");
    const lost = relay.lostProcess();
    if (lost !== undefined) throw new CliError(exitUnavailable, `a member failed: ${lost}.`);
    for (const { kind, node: self = 0, at: atMs, name, data } of relay.takeEvents()) {
      if (kind === "crash") {
        this.#lists[self] = null;
        this.#crashedAtMs = atMs;
      }
      if (kind !== "answer") continue;
      const [member, incarnation] = data as readonly [NodeId, number];
      const status = name as MemberStatus;
      this.#lists[self]?.set(member, [member, status, incarnation]);
      this.onChange({ atMs, self, member, status, incarnation });
    }
  }
}

/** Starts a group, and ends it after an action. */
export const withGroup = async <Result>(
  site: ProcessSite,
  { members: n, periodMs, selection }: ProtocolFlags & { readonly members: number },
  action: (group: MemberGroup) => Promise<Result>,
): Promise<Result> => {
  using stop = new StopRequest(stopSignals);
  const job = { kind: "swim group", set: { n, periodMs, selection } } as const;
  const source = { kind: "seed", seed: randomInt(2 ** 31), edits: [] } as const;
  const input = inputOf(await prepareJob(job), source);
  const pool = await ProcessPool.open(site.marker, job);
  let relay: Relay | undefined;
  try {
    await pool.reserve(n, () => stop.isReceived);
    if (stop.isReceived) throw new CliError(exitInterrupted, "interrupted.");
    relay = new Relay({ ...site, input, source, plan: [], pool, timeScale: 1 });
    return await action(new MemberGroup({ relay, pool, stop, periodMs }));
  } finally {
    await relay?.close(0);
    await pool.close();
  }
};
