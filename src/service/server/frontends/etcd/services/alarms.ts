import type { ReplicaStatus } from "../../../../replication/index.ts";
import type { Backend } from "../backend/backend.ts";
import { enums } from "../schema/messages.ts";
import type { Method } from "../service.ts";
import { ownStatus } from "../statuses.ts";
import { currentMembers, operate } from "./operator-calls.ts";

type Alarm = "NOSPACE" | "CORRUPT";

const remedies: Readonly<Record<Alarm, string>> = {
  NOSPACE: "it ends by itself once there is space: delete keys, raise quotaBytes, or free the disk",
  CORRUPT: "the states of the replicas differ: see `quorate status`, and replace the replica that is wrong",
};

/**
 * The share of the quota from which a store counts as full. The store refuses any write that would exceed the quota, so
 * a full store stays a little below it.
 */
const fullShare = 0.99;

/** Derives a replica's alarms from its current status. Unlike in etcd, alarms are not stored. */
export const alarmsOf = ({ spaceLow, stateSize, divergedAt }: ReplicaStatus): readonly Alarm[] => {
  const { bytes = 0, bytesMax = Number.POSITIVE_INFINITY } = stateSize ?? {};
  const lacksSpace = spaceLow === true || bytes >= fullShare * bytesMax;
  return [...(lacksSpace ? (["NOSPACE"] as const) : []), ...(divergedAt === null ? [] : (["CORRUPT"] as const))];
};

export const alarm =
  (backend: Backend): Method<"Alarm"> =>
  async (request, call) => {
    const action = enums.AlarmAction[request.action];
    if (action === undefined) throw ownStatus("invalidArgument", "the action is not GET, ACTIVATE or DEACTIVATE");
    if (action === "ACTIVATE")
      throw ownStatus("unimplemented", "alarms follow the state of the replicas: to refuse writes, lower quotaBytes");
    await currentMembers(backend, call);
    const reports = [...(await operate(backend, call, (client) => client.status())).values()];
    const alarms = reports
      .filter((report) => report !== null)
      .flatMap((report) => alarmsOf(report).map((name) => ({ name, id: backend.replica.memberIdOf(report.member) })))
      .filter(({ name }) => request.alarm === 0 || name === enums.AlarmType[request.alarm]);
    const header = backend.replica.header(backend.replica.currentRevision());
    if (action === "GET")
      return { header, alarms: alarms.map(({ id, name }) => ({ memberID: id, alarm: enums.AlarmType.indexOf(name) })) };
    const active = alarms.find(({ id }) => id.equals(request.memberID));
    if (active === undefined) return { header };
    throw ownStatus("failedPrecondition", `${active.name} cannot be disarmed; ${remedies[active.name]}`);
  };
