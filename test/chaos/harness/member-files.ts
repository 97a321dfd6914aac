import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { issueCertificates } from "quorate/node";
import { freePorts, makeLocalCluster, setClusterMember } from "#internals";
import type { Network } from "./network.ts";
import type { Consensus } from "./replica-ipc.ts";

const clusterName = "chaos";

/** A replica's id and addresses. */
export interface Member {
  readonly id: number;
  readonly peer: string;
  readonly client: string;
}

interface ReplicaFile {
  readonly members: readonly Member[];
  readonly [field: string]: unknown;
}

const portOf = (address: string): number => Number(address.slice(address.lastIndexOf(":") + 1));

/** Maintains the replicas' config files and the clients' cluster file. */
export class MemberFiles {
  readonly clusterFile: string;
  readonly #directory: string;
  readonly #network: Network;
  readonly #members = new Map<number, Member>();
  #last = -1;

  private constructor(directory: string, clusterFile: string, network: Network) {
    this.#directory = directory;
    this.clusterFile = clusterFile;
    this.#network = network;
  }

  static async make(directory: string, replicas: number, consensus: Consensus, network: Network): Promise<MemberFiles> {
    const { clusterFile, replicaFiles } = await makeLocalCluster({
      directory,
      cluster: clusterName,
      replicas,
      consensus,
    });
    const files = new MemberFiles(directory, clusterFile, network);
    const first = files.#read([...replicaFiles.keys()][0]!);
    for (const { id, peer, client } of first.members) await files.#attach(id, portOf(peer), portOf(client));
    for (const { id, client } of files.members) {
      const file = files.#read(id);
      // Replace only the addresses, so that members keep their public keys.
      files.#write(id, { ...file, members: file.members.map((one) => ({ ...one, ...files.#members.get(one.id) })) });
      setClusterMember(clusterFile, id, client);
    }
    return files;
  }

  /** The current members. */
  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  pathOf(id: number): string {
    return join(this.#directory, `replica-${id}.json`);
  }

  directoryOf(id: number): string {
    return join(this.#directory, `replica-${id}`);
  }

  /** Whether a replica's config file lists another current member. */
  namesOthers(id: number): boolean {
    return this.#read(id).members.some((member) => member.id !== id && this.#members.has(member.id));
  }

  /** Creates the id, certificate, addresses and config file of a joining replica. */
  async add(): Promise<Member> {
    const template = this.#read(this.members[0]!.id);
    const [peer, client] = await freePorts(2);
    const own = await this.#attach(this.#last + 1, peer!, client!);
    const { id } = own;
    const { members: certificates } = await issueCertificates({
      directory: join(this.#directory, "certificates"),
      cluster: clusterName,
      members: [id],
      clients: [],
    });
    const { authorityFile, certificateFile, keyFile } = certificates.get(id)!;
    this.#write(id, {
      ...template,
      member: id,
      directory: `replica-${id}`,
      members: this.members,
      joins: true,
      admin: undefined,
      security: { kind: "tls", authority: authorityFile, certificate: certificateFile, key: keyFile },
    });
    return own;
  }

  remove(id: number): void {
    this.#members.delete(id);
  }

  loseDirectory(id: number): void {
    rmSync(this.directoryOf(id), { recursive: true, force: true });
  }

  async #attach(id: number, peer: number, client: number): Promise<Member> {
    await this.#network.attach(id, peer);
    const host = this.#network.hostOf(id);
    const member = { id, peer: `${host}:${peer}`, client: `${host}:${client}` };
    this.#members.set(id, member);
    this.#last = id;
    return member;
  }

  #read(id: number): ReplicaFile {
    return JSON.parse(readFileSync(this.pathOf(id), "utf8")) as ReplicaFile;
  }

  #write(id: number, content: ReplicaFile): void {
    writeFileSync(this.pathOf(id), JSON.stringify(content, null, 2));
  }
}
