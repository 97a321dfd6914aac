import { join } from "node:path";
import { fieldsOf, listOf, type NodeId, optional, type Shape, wholeNumber } from "../../../model/index.ts";
import type { Configuration } from "../../consensus/raft/index.ts";
import { type Address, nodeFiles } from "../../host/index.ts";
import type { SmallFiles } from "../../host/repair/small-files.ts";
import { logged, type MemberOptions } from "../../host/transport/introductions.ts";
import { type ClientUrls, withUrls } from "../../replication/client-urls.ts";
import type { MemberAddress } from "../../replication/index.ts";
import { addressOf, addressText } from "../../wire/configuration-fields.ts";
import type { MemberAddresses } from "../config/replica-configuration.ts";

const fileName = "members.json";

interface KnownMember extends MemberAddress {
  readonly id: NodeId;
}

interface KnownUrl {
  readonly id: NodeId;
  readonly url: string | null;
}

/** The content of `members.json`. */
interface Known {
  readonly format: 1;
  /** Members that joined or moved since the cluster was founded. */
  readonly members: readonly KnownMember[];
  readonly removed: readonly NodeId[];
  /** The member that reported this replica's removal; null if it is a member. */
  readonly removedBy?: NodeId | null;
  /** Absent until the log records URLs. */
  readonly urls?: readonly KnownUrl[];
  /** Present only if all other members are learners. */
  readonly isSoleVoter?: true;
}

const isText: Shape = (value) => typeof value === "string";
const shape: Shape = fieldsOf<Known>({
  format: (value) => value === 1,
  members: listOf(fieldsOf<KnownMember>({ id: wholeNumber, peer: isText, client: isText })),
  removed: listOf(wholeNumber),
  removedBy: (value) => value === undefined || value === null || wholeNumber(value),
  urls: optional(listOf(fieldsOf<KnownUrl>({ id: wholeNumber, url: (value) => value === null || isText(value) }))),
  isSoleVoter: optional((value) => value === true),
});

/** Parses `members.json`. An unreadable file counts as empty, since the file only speeds up a restart. */
const knownIn = (bytes: Uint8Array | null): Known => {
  try {
    const content: unknown = JSON.parse(new TextDecoder().decode(bytes ?? new Uint8Array()));
    if (shape(content)) return content as Known;
  } catch {
    // Treated like a missing file.
  }
  return { format: 1, members: [], removed: [] };
};

/**
 * The addresses of the members, from two sources: this replica's configuration file, and the log, which records joins,
 * moves and removals. The addresses from the log are also saved in `members.json`, because after a restart a replica
 * must find the other replicas before it knows which entries are committed.
 */
export class MemberRegistry {
  #files: Pick<SmallFiles, "writeSmall"> = nodeFiles;
  readonly #self: NodeId;
  readonly #path: string;
  readonly #file: ReadonlyMap<NodeId, MemberAddresses>;
  #known: ReadonlyMap<NodeId, MemberAddress>;
  #removed: ReadonlySet<NodeId>;
  #removedBy: NodeId | null;
  #urls: ClientUrls;
  #isSoleVoter: boolean;
  readonly #connectedSinceRemoval = new Set<NodeId>();
  #saved: Promise<void> = Promise.resolve();

  private constructor(self: NodeId, directory: string, members: readonly MemberAddresses[], known: Known) {
    this.#self = self;
    this.#path = join(directory, fileName);
    this.#file = new Map(members.map((member) => [member.id, member]));
    this.#known = new Map(known.members.map(({ id, peer, client }) => [id, { peer, client }]));
    this.#removed = new Set(known.removed);
    this.#removedBy = known.removedBy ?? null;
    this.#urls = new Map(known.urls?.map(({ id, url }) => [id, url]));
    this.#isSoleVoter = known.isSoleVoter === true;
  }

  /** Loads what the replica knew before its restart. */
  static async open(
    self: NodeId,
    directory: string,
    members: readonly MemberAddresses[],
    files: Pick<SmallFiles, "readSmall"> = nodeFiles,
  ): Promise<MemberRegistry> {
    return new MemberRegistry(self, directory, members, knownIn(await files.readSmall(join(directory, fileName))));
  }

  /**
   * The addresses of the other replicas. The configuration file may be newer or older than the log, so both are used.
   */
  get peers(): { readonly addresses: ReadonlyMap<NodeId, Address> } & Required<MemberOptions> {
    const addresses = new Map<NodeId, Address>();
    const alternates = new Map<NodeId, Address>();
    for (const id of new Set([...this.#file.keys(), ...this.#known.keys()])) {
      if (this.#removed.has(id)) continue;
      const inFile = this.#file.get(id)?.peer;
      const inLog = id === this.#self ? undefined : addressOf(this.#known.get(id)?.peer ?? "");
      const first = inLog ?? inFile;
      if (first !== undefined) addresses.set(id, first);
      if (inLog !== undefined && inFile !== undefined && addressText(inLog) !== addressText(inFile))
        alternates.set(id, inFile);
    }
    const fromLog = new Set([...this.#known.keys()].filter((id) => id !== this.#self));
    return { addresses, alternates, removed: this.#removed, [logged]: fromLog };
  }

  /**
   * The member that reported this replica's removal; null if this replica is still a member. It is saved, since the
   * other replicas don't connect to a removed replica, and so would not report it again after a restart.
   */
  get removedBy(): NodeId | null {
    return this.#removedBy;
  }

  /** A member has refused this replica as removed. */
  onRemoved(peer: NodeId): void {
    this.#connectedSinceRemoval.clear();
    this.#setRemovedBy(peer);
  }

  /**
   * A new session with the member that reported the removal shows that this replica was added again. A session with
   * another member does not, since that member may not have applied the removal yet.
   */
  onSessionOpened(peer: NodeId): void {
    if (peer === this.#removedBy) this.#setRemovedBy(null);
    else if (this.#removedBy !== null) this.#connectedSinceRemoval.add(peer);
  }

  /**
   * If the leader has connected since the removal, this replica was added again. This covers the case that the member
   * which reported the removal is gone.
   */
  onLeader(leader: NodeId): void {
    if (this.#connectedSinceRemoval.has(leader)) this.#setRemovedBy(null);
  }

  /** Whether no other member could be elected, as far as this replica knew while it had a leader. */
  get isAlone(): boolean {
    return this.#isSoleVoter || !this.#hasPeers;
  }

  /** Called while there is a leader. */
  learnVoters({ voters, votersOutgoing }: Configuration): void {
    const all = [...voters, ...votersOutgoing];
    const isSoleVoter = all.length > 0 && all.every((id) => id === this.#self) && this.#hasPeers;
    if (isSoleVoter === this.#isSoleVoter) return;
    this.#isSoleVoter = isSoleVoter;
    this.#save();
  }

  has(id: NodeId): boolean {
    return (this.#file.has(id) || this.#known.has(id)) && !this.#removed.has(id);
  }

  /** The client address of a member; undefined if it is unknown. */
  clientOf(id: NodeId): string | undefined {
    const inFile = this.#file.get(id);
    // Port 0 lets a replica take any port, and tells clients nothing.
    const isUsable = inFile !== undefined && inFile.client.port !== 0;
    return this.#known.get(id)?.client ?? (isUsable ? addressText(inFile.client) : undefined);
  }

  /**
   * Adopts the addresses of a committed log entry. A member in the configuration file counts as removed if it is not in
   * Raft's configuration and the log has no address for it: `member remove` deletes the address as its last step.
   *
   * After a restart, the log yields only the addresses of its last snapshot, and replays later joins and moves once
   * there is a leader. The members that joined or moved may be needed to elect that leader, so until then the saved
   * addresses take precedence.
   */
  learn(addresses: ReadonlyMap<NodeId, MemberAddress>, configuration: Configuration, hasLeader: boolean): void {
    const members = membersIn(configuration);
    // A replica that is joining has no configuration yet.
    const gone = [...this.#file.keys(), ...this.#known.keys(), ...this.#removed].filter(
      (id) => members.size > 0 && id !== this.#self && !members.has(id) && !addresses.has(id),
    );
    const stored = [...this.#known].filter(([id]) => members.has(id));
    this.#known = new Map(hasLeader ? [...stored, ...addresses] : [...addresses, ...stored]);
    this.#removed = new Set(gone);
    if (hasLeader) this.#save();
  }

  /** Where the members serve etcd's API, as far as the log has recorded it. */
  get urls(): ClientUrls {
    return this.#urls;
  }

  /**
   * Adopts the URLs in the log. As in `learn`, the saved URLs take precedence until there is a leader, since they may
   * be newer.
   */
  learnUrls(urls: ClientUrls, hasLeader: boolean): void {
    this.#urls = hasLeader ? withUrls(this.#urls, urls) : withUrls(urls, this.#urls);
    if (hasLeader) this.#save();
  }

  /** Clears the removal of members that are back in the configuration. Returns whether there were any. */
  readmit(configuration: Configuration): boolean {
    const members = membersIn(configuration);
    const removed = new Set([...this.#removed].filter((id) => !members.has(id)));
    if (removed.size === this.#removed.size) return false;
    this.#removed = removed;
    this.#save();
    return true;
  }

  /** From now on the file is written through the host, which keeps a copy. */
  saveTo(files: Pick<SmallFiles, "writeSmall">): void {
    this.#files = files;
  }

  /** Resolves when the latest changes are in the file. */
  saved(): Promise<void> {
    return this.#saved;
  }

  get #hasPeers(): boolean {
    return [...this.#file.keys(), ...this.#known.keys()].some((id) => id !== this.#self && this.has(id));
  }

  #setRemovedBy(peer: NodeId | null): void {
    if (peer === this.#removedBy) return;
    this.#removedBy = peer;
    this.#save();
  }

  #save(): void {
    const members = [...this.#known].map(([id, { peer, client }]) => ({ id, peer, client }));
    const urls = this.#urls.size > 0 && { urls: [...this.#urls].map(([id, url]) => ({ id, url })) };
    const more = { ...urls, ...(this.#isSoleVoter && { isSoleVoter: true as const }) };
    const known: Known = { format: 1, members, removed: [...this.#removed], removedBy: this.#removedBy, ...more };
    const bytes = new TextEncoder().encode(`${JSON.stringify(known, null, 2)}\n`);
    // Ignored: the log reports a full or broken disk, and without this file a restart learns the addresses from the
    // log.
    this.#saved = this.#saved.then(() => this.#files.writeSmall(this.#path, bytes)).catch(() => undefined);
  }
}

export const membersIn = ({ voters, votersOutgoing, learners }: Configuration): ReadonlySet<NodeId> =>
  new Set([...voters, ...votersOutgoing, ...learners]);
