import { type ErasedModule, type NodeId, shared, stack } from "../../../../../model/index.ts";
import { type AccessChange, operatorRole } from "../../../../../service/store/auth/access-types.ts";
import { principalWith } from "../../../../../service/store/auth/principal.ts";
import { coordinator } from "../../../../../service/store/coordinator/coordinator.ts";
import { prefixKeys } from "../../../../../service/store/kv/prefix-keys.ts";
import { type AnyScenario, type Call, type Draw, integer, scenario } from "../../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../../../textbook/slow-network.setup.ts";
import { weakest } from "../../../replication/replicate.ts";
import { replicasFollowModel } from "../../all-commands/answer-properties.ts";
import { anyRequestClient } from "../../all-commands/client.ts";
import { limitsFor } from "../../all-commands/requests.ts";
import { drawCalls } from "../../all-commands/store.scenario.ts";
import { type CoordinationRules, coordinationSetup, countMs } from "../../coordination/cluster.ts";
import {
  commandsFollowRights,
  queriesFollowRights,
  type Senders,
  watchesEndWithRights,
  watchesFollowRights,
} from "./properties.ts";

/** The holder of each client's certificate. Ann has two certificates, so that one can be revoked. */
const holders = [
  { user: "root", serial: "1" },
  { user: "ann", serial: "2" },
  { user: "ann", serial: "3" },
  { user: "bob", serial: "4" },
] as const;

const users = ["ann", "bob"] as const;
const roles = ["one", "two"] as const;

/** Key ranges that overlap, adjoin and leave gaps among the keys of the workload. */
const ranges = [
  { key: "\0", end: "\0" },
  { key: "a", end: "" },
  { key: "a\0", end: "b" },
  { key: "a", end: "\0" },
  { key: "\0", end: "a" },
  ...["a", "_locks/", "_"].map((prefix) => ({ end: "", ...prefixKeys(prefix) })),
] as const;

const drawPermission = (draw: Draw, role: string): AccessChange => ({
  kind: "grant permission",
  role,
  ...draw.pick("range", ranges),
  allows: draw.pick("allows", ["readwrite", "readwrite", "read", "write"] as const),
});

const drawChange = (draw: Draw): AccessChange => {
  const user = draw.pick("user", users);
  const role = draw.pick("role", roles);
  const serial = draw.pick("serial", ["2", "4"]);
  return draw.pick<AccessChange>("change", [
    { kind: "revoke role", user, role },
    { kind: "grant role", user, role: draw.pick("granted", [role, operatorRole]) },
    drawPermission(draw, role),
    { kind: "revoke permission", role, ...draw.pick("revoked range", ranges) },
    { kind: draw.pick("certificate", ["revoke certificate", "reinstate certificate"] as const), serial },
    draw.chance("deletes user", 0.5) ? { kind: "delete user", user } : { kind: "add user", user, password: null },
    { kind: draw.pick("of a role", ["add role", "delete role"] as const), role },
    { kind: draw.pick("switch", ["enable", "enable", "disable"] as const) },
  ]);
};

const drawStart = (draw: Draw): readonly AccessChange[] => [
  ...["root", ...users].map((user) => ({ kind: "add user", user, password: null }) as const),
  ...roles.flatMap((role) => [
    { kind: "add role", role } as const,
    drawPermission(draw, role),
    drawPermission(draw, role),
  ]),
  { kind: "grant role", user: "root", role: "root" },
  { kind: "grant role", user: "ann", role: "one" },
  ...roles.map((role) => ({ kind: "grant role", user: "bob", role }) as const),
  { kind: "enable" },
];

const callOf = (change: AccessChange, afterMs: number): Call => ({
  request: "ask",
  args: [{ kind: "execute", command: { kind: "access", change } }, null],
  afterMs,
});

/** Root sets the rules up and keeps changing them. The others use the store, and each tries one change too. */
const callsOf = (draw: Draw, client: number, ttlMs: number): readonly Call[] => {
  const changes = Array.from({ length: client === 1 ? 8 : 1 }, () =>
    callOf(drawChange(draw), draw.pause("pause", 2 * ttlMs)),
  );
  return [
    ...(client === 1 ? drawStart(draw).map((change) => callOf(change, 0)) : drawCalls(draw, client, 0, ttlMs)),
    ...changes,
  ];
};

/** Stamps each request with its client's principal, as the request handler of a server does. */
const stamping =
  (senders: Senders) =>
  (replica: ErasedModule): ErasedModule => {
    const { receive } = replica.upon["request"]!;
    const stamped: typeof receive = (s, io, client, message) =>
      receive!(s, io, client, message, senders.get(client as NodeId)!.principal);
    return { ...replica, upon: { ...replica.upon, request: { ...replica.upon["request"], receive: stamped } } };
  };

export const accessScenario: AnyScenario = scenario({
  id: "service/access",
  title: "Users and roles against a reference model",
  about: "Clients of three users make the requests of `service/store`, while root changes their rights.",
  model: weakest,
  parameters: { replicas: integer("replicas", 3, 1, 7) },
  setup: ({ replicas }, _model, rules: Partial<CoordinationRules>, settings) => {
    const slowdown = slowdownOf(settings);
    const ttlMs = 200 * slowdown;
    const limits = { ...limitsFor(ttlMs, countMs), retention: { revisions: 6 } };
    const senders: Senders = new Map(
      holders.map((holder, at) => [
        replicas + at,
        { ...holder, principal: principalWith({ origin: "tls", passwordId: "", ...holder }) },
      ]),
    );
    const checks = [
      replicasFollowModel,
      commandsFollowRights,
      queriesFollowRights,
      watchesFollowRights,
      watchesEndWithRights,
    ];
    return coordinationSetup(
      { ...rules, replica: stamping(senders) },
      {
        replicas,
        clients: holders.length,
        slowdown,
        workMs: 1_500,
        limits,
        clientOn(client) {
          const store = shared(client);
          return stack(anyRequestClient, { coordinator: stack(coordinator(rules), { store }), store });
        },
        calls: (draw, client) => callsOf(draw, client, ttlMs),
        properties: checks.map((check) => check(limits, senders)),
      },
    );
  },
});
