import { leaderIn, type ServiceConnection } from "../../../../service/client/index.ts";
import { addressText, type ReplicaReport } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";

export type Connection = ServiceConnection<unknown, unknown, unknown, unknown>;

export interface Member {
  readonly id: number;
  readonly kind: "voter" | "learner" | "leaving";
  /** Null if no replica reports it, as with releases before 0.5.0. */
  readonly peer: string | null;
  readonly client: string | null;
  readonly responds: boolean;
}

/** A replica may know itself only by the address that it listens on. */
const reachable = (addresses: readonly (string | undefined)[]): string | null =>
  addresses.find((one) => one !== undefined && !/^(0\.0\.0\.0|\[::\]):/.test(one)) ?? addresses.find(Boolean) ?? null;

/** The members as the leader knows them, or another replica if there is no leader. */
export const membersOf = async (connection: Connection): Promise<readonly Member[]> => {
  const answers = [...(await connection.status()).values()].filter((report) => report !== null);
  const first = leaderIn(answers) ?? answers[0];
  if (first === undefined) throw usage("no replica responds");
  const reports: readonly ReplicaReport[] = [first, ...answers];
  const { voters, votersOutgoing, learners } = first.configuration;
  return [...new Set([...voters, ...votersOutgoing, ...learners])]
    .sort((one, other) => one - other)
    .map((id) => {
      const dialed = connection.endpoints.get(id);
      const clients = reports.map(({ endpoints }) => endpoints.find((one) => one.id === id)?.client);
      return {
        id,
        kind: voters.includes(id) ? "voter" : learners.includes(id) ? "learner" : "leaving",
        peer: reachable(reports.map(({ peers }) => peers?.find((one) => one.id === id)?.peer)),
        client: reachable([...clients, dialed && addressText(dialed)]),
        responds: answers.some(({ member }) => member === id),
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
