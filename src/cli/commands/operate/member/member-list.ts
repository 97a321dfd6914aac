import { leaderIn, type ServiceConnection } from "../../../../service/client/index.ts";
import { isWildcard } from "../../../../service/host/address.ts";
import type { Address } from "../../../../service/host/index.ts";
import type { OperatorAnswer } from "../../../../service/wire/client-protocol.ts";
import { addressOf } from "../../../../service/wire/configuration-fields.ts";
import { addressText, type ReplicaReport } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";

export type Connection = ServiceConnection<unknown, unknown, unknown, unknown>;

export interface Member {
  readonly id: number;
  readonly kind: "voter" | "learner" | "leaving";
  /** Null if no replica reports it. */
  readonly peer: string | null;
  readonly client: string | null;
  readonly responds: boolean;
}

/** Resolves if replica `id` answers at a client address. */
export type Probe = (id: number, client: Address) => Promise<OperatorAnswer>;

/** A replica may know itself only by the address that it listens on. Then it is on the host at which we reach it. */
const reachable = (texts: readonly (string | undefined)[], dialed: Address | undefined): string | null => {
  const addresses = texts.flatMap((text) => addressOf(text ?? "") ?? []);
  const [listened] = addresses;
  const address =
    addresses.find(({ host }) => !isWildcard(host)) ?? (listened && dialed && { ...listened, host: dialed.host });
  return address === undefined ? null : addressText(address);
};

/** The members as the leader knows them, or another replica if there is no leader. */
export const membersOf = async (connection: Connection, probe: Probe): Promise<readonly Member[]> => {
  const answers = [...(await connection.status()).values()].filter((report) => report !== null);
  const first = leaderIn(answers) ?? answers[0];
  if (first === undefined) throw usage("no replica responds");
  const reports: readonly ReplicaReport[] = [first, ...answers];
  // The status leaves out a replica that is only slower than the others.
  const silent = [...connection.endpoints].filter(([id]) => answers.every(({ member }) => member !== id));
  const late = await Promise.all(
    silent.map(([id, address]) =>
      probe(id, address).then(
        () => id,
        () => null,
      ),
    ),
  );
  const { voters, votersOutgoing, learners } = first.configuration;
  return [...new Set([...voters, ...votersOutgoing, ...learners])]
    .sort((one, other) => one - other)
    .map((id) => {
      const dialed = connection.endpoints.get(id);
      const clients = reports.map(({ endpoints }) => endpoints.find((one) => one.id === id)?.client);
      return {
        id,
        kind: voters.includes(id) ? "voter" : learners.includes(id) ? "learner" : "leaving",
        peer: reachable(
          reports.map(({ peers }) => peers.find((one) => one.id === id)?.peer),
          dialed,
        ),
        client: reachable([...clients, dialed && addressText(dialed)], dialed),
        responds: answers.some(({ member }) => member === id) || late.includes(id),
      };
    });
};

/** @throws CliError if there is no such member. */
export const memberAt = (members: readonly Member[], id: number): Member => {
  const found = members.find((member) => member.id === id);
  if (found === undefined)
    throw usage(`there is no replica ${id}; the members are ${members.map((member) => member.id).join(", ")}`);
  return found;
};

/** Tabs separate the fields, for scripts. */
export const memberLine = ({ id, kind, peer, client, responds }: Member): string =>
  `${id}\t${kind}\t${peer ?? "-"}\t${client ?? "-"}${responds ? "" : "\tunreachable"}\n`;
