import { randomBytes } from "node:crypto";
import type { DiskImage, Frame, Incarnation, NodeId } from "../../../model/index.ts";
import { lossRecord } from "../../../model/runtime/disk-loss.ts";
import { DirectoryRefusedError } from "../errors.ts";
import type { FoundingRecord } from "../founding/founding.ts";

/**
 * One start from a data directory. The token is random, so a copy of the directory that is started gets another one.
 */
export type Boot = readonly [incarnation: Incarnation, token: string];

/**
 * What opens a directory: `quorate serve` with a state machine that it has compiled, a restore, which applies no
 * command, or any other program.
 */
export type Starter = "serve" | "restore" | "application";

/** `machine` is the name of the state machine that first started the directory, if that start has recorded it. */
export type StarterRecord = readonly [boots: number, starter: Starter, machine?: string | undefined];

/** The part of the log that host records use. */
interface RecordLog {
  readonly image: DiskImage;
  writeDurably(frame: Frame): Promise<void>;
}

/** The path of the host's own records. Modules have other paths. */
export const hostPath = "(host)";
/** The record with the number of starts. */
export const bootsRecord = "boots";
/**
 * The record of the last `Starter`, with the number of starts at that time. Every release counts its starts, so a start
 * outdates this record even if it does not know the record.
 */
export const starterRecord = "starter";
/** Number of boots that a directory remembers. */
const bootsKept = 64;
const tokenBytes = 4;

const directoryOf = (peer: NodeId): string => `directory of ${peer}`;
const bootOf = (peer: NodeId): string => `boot of ${peer}`;

/**
 * Whether any module has written to the disk. The record `loss` does not count: the host writes it, even for a node
 * that is still waiting for the cluster to be founded.
 */
const hasDataOfModules = (image: DiskImage): boolean =>
  [...image].some(
    ([path, { records, logs }]) =>
      path !== hostPath && (logs.size > 0 || [...records.keys()].some((name) => name !== lossRecord)),
  );

/**
 * Data that the host keeps in the log besides that of the modules: the number of starts, the directories of other
 * members, and how the cluster was founded.
 */
export class HostRecords {
  readonly #log: RecordLog;
  readonly #records: Map<string, unknown>;
  /** The latest boots of this directory, the current one last. */
  readonly boots: readonly Boot[];
  /** Whether modules have written to the directory. Then its member may have voted. */
  readonly isUsed: boolean;

  private constructor(log: RecordLog, records: Map<string, unknown>, boots: readonly Boot[], isUsed: boolean) {
    this.#log = log;
    this.#records = records;
    this.boots = boots;
    this.isUsed = isUsed;
  }

  /**
   * Records this boot durably before any output: if a number repeated, peers would mistake new messages for old ones.
   *
   * @throws DirectoryRefusedError if the directory must not be used any more.
   */
  static async open(log: RecordLog, starter: Starter, machine?: string): Promise<HostRecords> {
    const own = log.image.get(hostPath);
    const records = own?.records ?? new Map<string, unknown>();
    const retired = records.get("retired");
    if (typeof retired === "string") throw new DirectoryRefusedError(retired);
    const isUsed = hasDataOfModules(log.image);
    log.image.set(hostPath, { records, logs: own?.logs ?? new Map() });
    const incarnation = (records.get(bootsRecord) as number | undefined) ?? 0;
    const earlier = (records.get("boot tokens") as readonly Boot[] | undefined) ?? [];
    const boots: readonly Boot[] = [
      ...earlier.slice(1 - bootsKept),
      [incarnation, randomBytes(tokenBytes).toString("hex")],
    ];
    const made = new HostRecords(log, records, boots, isUsed);
    // A later start may be a mistake, and must not claim the directory.
    const owner = incarnation === 0 ? machine : (records.get(starterRecord) as StarterRecord | undefined)?.[2];
    // One frame holds the count and the starter, so that no crash separates them.
    await made.#set({
      [bootsRecord]: incarnation + 1,
      "boot tokens": boots,
      [starterRecord]: [incarnation + 1, starter, owner] satisfies StarterRecord,
    });
    return made;
  }

  /** Number of earlier starts from this directory. */
  get incarnation(): Incarnation {
    return this.boots.at(-1)![0];
  }

  /** The last known directory of a member; undefined if it was never seen. */
  directoryOf(peer: NodeId): string | undefined {
    return this.#records.get(directoryOf(peer)) as string | undefined;
  }

  /**
   * Whether a member runs on an older copy of its directory than before. A copy either lacks the boot that this node
   * remembers, or has another token for it.
   */
  isOlderCopy(peer: NodeId, boots: readonly Boot[]): boolean {
    const known = this.#records.get(bootOf(peer)) as Boot | undefined;
    const latest = boots.at(-1);
    if (known === undefined || latest === undefined) return false;
    const [incarnation, token] = known;
    const same = boots.find(([other]) => other === incarnation);
    return latest[0] < incarnation || (same !== undefined && same[1] !== token);
  }

  /** Remembers the directory of a member and its latest boot. */
  async meet(peer: NodeId, directory: string, boots: readonly Boot[]): Promise<void> {
    const latest = boots.at(-1);
    const known = this.#records.get(bootOf(peer)) as Boot | undefined;
    const isKnown = this.directoryOf(peer) === directory;
    if (isKnown && (latest === undefined || (known?.[0] === latest[0] && known[1] === latest[1]))) return;
    await this.#set({
      ...(isKnown ? {} : { [directoryOf(peer)]: directory }),
      ...(latest === undefined ? {} : { [bootOf(peer)]: latest }),
    });
  }

  /** How the cluster was founded; null if the directory has no such record. */
  founding(self: NodeId, directory: string): FoundingRecord | null {
    const founding = this.#records.get("founding") as Omit<FoundingRecord, "directories"> | undefined;
    if (founding === undefined) return null;
    const directories = new Map([[self, directory]]);
    for (const voter of founding.voters) {
      const known = this.directoryOf(voter);
      if (voter !== self && known !== undefined) directories.set(voter, known);
    }
    return { ...founding, directories };
  }

  /** Records the founding in one write. From then on, other directories of these voters are refused. */
  async found({ founder, voters, directories }: FoundingRecord, self: NodeId): Promise<void> {
    const known = [...directories].filter(([voter]) => voter !== self);
    await this.#set({
      founding: { founder, voters },
      ...Object.fromEntries(known.map(([voter, directory]) => [directoryOf(voter), directory])),
    });
  }

  /** Prevents any further start from this directory. */
  async retire(why: string): Promise<void> {
    await this.#set({ retired: why });
  }

  async #set(values: { readonly [name: string]: unknown }): Promise<void> {
    for (const [name, value] of Object.entries(values)) this.#records.set(name, value);
    await this.#log.writeDurably(
      Object.entries(values).map(([name, value]) => ({ kind: "set", path: hostPath, name, value })),
    );
  }
}
