import type Long from "long";
import type { NodeId } from "../../../../../model/index.ts";
import type { Configuration } from "../../../../consensus/raft/configuration.ts";
import { addressOf, addressText } from "../../../../wire/configuration-fields.ts";
import { membersIn } from "../../../replica/member-registry.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import type { Encodable } from "../schema/message-types.ts";
import type { Method, Service } from "../service.ts";
import { etcdStatus, ownStatus, statusOf } from "../statuses.ts";
import { currentMembers, memberWithId, operate } from "./operator-calls.ts";

const notFound = etcdStatus("notFound", "member not found");
const notLearner = etcdStatus("failedPrecondition", "can only promote a learner member");
const learnerLags = etcdStatus("failedPrecondition", "can only promote a learner member which is in sync with leader");
const badUrls = etcdStatus("invalidArgument", "given member URLs are invalid");
const noAdd = ownStatus(
  "unimplemented",
  "a new replica needs an id and two addresses: use `quorate member add ID --peer HOST:PORT --client HOST:PORT`",
);

const memberOf = (backend: Backend, id: NodeId, { learners }: Configuration): Encodable<"Member"> => {
  const { peer, client } = backend.options.urlsOf(id);
  return {
    ID: backend.replica.memberIdOf(id),
    name: `replica-${id}`,
    peerURLs: peer === undefined ? [] : [peer],
    clientURLs: client === undefined ? [] : [client],
    isLearner: learners.includes(id),
  };
};

/**
 * Lists the members. `change` adds a change that the leader has committed, but that this replica may not have learned
 * yet.
 */
const listOf = (
  backend: Backend,
  configuration: Configuration,
  change: { readonly id: NodeId; readonly to: Encodable<"Member"> | null } | null = null,
): Encodable<"MemberListResponse"> => ({
  header: backend.replica.header(0),
  members: [...membersIn(configuration)]
    .filter((id) => id !== change?.id || change.to !== null)
    .sort((one, other) => one - other)
    .map((id) => ({ ...memberOf(backend, id, configuration), ...(id === change?.id && change.to) })),
});

const find = async (backend: Backend, ID: Long, call: Call) => {
  const configuration = await currentMembers(backend, call);
  const id = memberWithId(backend, configuration, ID);
  if (id === undefined) throw notFound;
  return { id, configuration };
};

const remove =
  (backend: Backend): Method<"MemberRemove"> =>
  async ({ ID }, call) => {
    const { id, configuration } = await find(backend, ID, call);
    await operate(backend, call, async (client) => {
      await client.changeMembers({ removed: [id] });
      await client.setAddress(id, null).catch((error: unknown) => {
        const remedy = `finish with \`quorate member remove ${id}\``;
        throw ownStatus(
          "unknown",
          `replica ${id} is removed, but not its address (${statusOf(error).message}): ${remedy}`,
        );
      });
    });
    return listOf(backend, configuration, { id, to: null });
  };

export const clusterService = (backend: Backend): Service => ({
  async MemberList({ linearizable }, call) {
    return listOf(backend, await (linearizable ? currentMembers(backend, call) : backend.configuration()));
  },
  MemberAdd: () => Promise.reject(noAdd),
  MemberRemove: remove(backend),
  async MemberUpdate({ ID, peerURLs }, call) {
    const { id, configuration } = await find(backend, ID, call);
    if (peerURLs.length > 1) throw ownStatus("invalidArgument", "a replica has one peer address: give one URL");
    const peer = addressOf(/^https?:\/\/([^/]+)$/.exec(peerURLs[0] ?? "")?.[1] ?? "");
    if (peer === undefined) throw badUrls;
    await operate(backend, call, async (client) => {
      // A member's own configuration may give its address as 0.0.0.0, so prefer the address that another member
      // reports.
      const reports = [...(await client.status()).values()].filter((report) => report !== null);
      const view = reports.find(({ member }) => member !== id) ?? reports[0];
      const known = view?.endpoints.find((endpoint) => endpoint.id === id);
      if (known === undefined)
        throw ownStatus("failedPrecondition", "its client address is not known: use `quorate member move`");
      await client.setAddress(id, { peer: addressText(peer), client: known.client });
    });
    return listOf(backend, configuration, { id, to: { peerURLs } });
  },
  async MemberPromote({ ID }, call) {
    const { id, configuration } = await find(backend, ID, call);
    if (!configuration.learners.includes(id)) throw notLearner;
    await operate(backend, call, (client) => client.changeMembers({ voters: [id] }), learnerLags);
    return listOf(backend, configuration, { id, to: { isLearner: false } });
  },
});
