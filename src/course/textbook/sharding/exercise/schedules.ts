// What the clients, the controller and the planned faults do in each test. Times are those of a hand-in with the
// suggested timeouts.
import type { NodeId } from "../../../../model/index.ts";
import type { Call, Draw, Fault, Script, Setup } from "../../../../tools/simulator/index.ts";
import { longCutMs } from "../../consensus/key-value/exercise/schedules.ts";
import { appends, gets, type Mix, puts, scriptOf } from "../../consensus/key-value/exercise/workloads.ts";
import type { Variant } from "../../exercise.setup.ts";
import { crash, oneWay, partition } from "../../timed-example.setup.ts";
import { allShards, type Cluster, controllerId, firstPlacement, type Placement, shardOf } from "./cluster.ts";
import { lagMsMax } from "./controller.ts";

type Workload = Setup["workload"];

/** Half of the calls meet in shard 0, which has two keys. Few puts hide the appends before them. */
export const spread: Mix = [
  ...[...appends, ...appends, ...appends, ...gets, ...gets],
  ["append", "xx"],
  ["append", "y"],
  ["append", "y"],
  ["get", "y"],
  ["append", "v"],
  ["put", "v"],
  ["append", "w"],
];

const within = (shards: readonly number[]): Mix => spread.filter(([, key]) => shards.includes(shardOf(key)));

/** By then the groups have leaders, and some keys have values. */
const firstMoveMs = 500;

const reconfigure = (placement: Placement, afterMs: number): Call => ({
  request: "reconfigure",
  args: [placement],
  afterMs,
});
const awaitGroups: Call = { request: "awaitGroups", args: [], until: ["groupsReady"] };
const retire = (group: number, shardsInUse: readonly number[]): Call => ({
  ...awaitGroups,
  request: "retire",
  args: [group, shardsInUse],
});
/** The pause lets the order before it reach all processes. */
const finish: Call = { request: "finish", args: [], afterMs: lagMsMax };

const controllerScript = (calls: readonly Call[]): Script => ({ node: controllerId, calls: [...calls, finish] });

/** After its calls, the first client waits for the last move, and reads every key. */
const withLastReads = ([first, ...others]: readonly Script[], mix: Mix): readonly Script[] => {
  const reads = [...new Set(mix.map(([, key]) => key))].map((key) => ({
    request: "get",
    args: [key],
    until: ["result"],
  }));
  const calls = [...first!.calls, { request: "awaitFinish", args: [], until: ["finished"] }, ...reads];
  return [{ ...first!, calls }, ...others];
};

const clientScripts = (draw: Draw, { clients }: Cluster, mix: Mix, length: number, pauseMsMax: number) =>
  withLastReads(
    clients.map((node) => scriptOf(draw, node, mix, length, pauseMsMax)),
    mix,
  );

/** The controller waits for the groups after each of these placements. */
export const inTurn =
  (cluster: Cluster, ...placements: readonly Placement[]): Workload =>
  (draw) => [
    ...clientScripts(draw, cluster, spread, 6 * placements.length, 120),
    controllerScript(
      placements.flatMap((placement, at) => [reconfigure(placement, at === 0 ? firstMoveMs : 100), awaitGroups]),
    ),
  ];

/**
 * Each shard moves in half of the configurations. So shards move back, groups swap shards, and some groups own none. The
 * controller often doesn't wait, so a group may be several configurations behind.
 */
const randomMoves = (draw: Draw, from: Placement, groups: readonly number[], count: number): readonly Call[] => {
  let placement = from;
  return Array.from({ length: count }, () => {
    placement = placement.map((owner) =>
      draw.chance("moves", 0.5)
        ? draw.pick(
            "owner",
            groups.filter((group) => group !== owner),
          )
        : owner,
    );
    const call = reconfigure(placement, draw.pause("pause of the controller", draw.pick("pace", [600, 600, 30])));
    return draw.chance("waits", 0.3) ? [call, awaitGroups] : [call];
  }).flat();
};

/** Moves the shards of one of three groups to the others, shuts that group down, and goes on without it. */
const withoutOneGroup = (draw: Draw, groups: readonly number[]): readonly Call[] => {
  const leaving = draw.pick("leaving group", groups);
  const others = groups.filter((group) => group !== leaving);
  const placement = allShards.map(() => draw.pick("owner", others));
  return [reconfigure(placement, 0), retire(leaving, allShards), ...randomMoves(draw, placement, others, 1)];
};

/** Each client makes `length` calls while the shards move at random. */
export const amidMoves =
  (cluster: Cluster, length: number, pauseMsMax: number): Workload =>
  (draw) => {
    const groups = cluster.groups.map((_, group) => group);
    const [first, ...moves] = randomMoves(draw, firstPlacement(cluster), groups, groups.length > 2 ? 4 : 6);
    const calls = [{ ...first!, afterMs: first!.afterMs! + firstMoveMs / 2 }, ...moves];
    return [
      ...clientScripts(draw, cluster, spread, length, pauseMsMax),
      controllerScript([...calls, ...(groups.length > 2 ? withoutOneGroup(draw, groups) : []), awaitGroups]),
    ];
  };

/**
 * One of two groups hands over the shards that the clients use, and is shut down. In half of the runs it keeps other
 * shards, so it is not enough to move data only when a group leaves.
 */
export const handOver =
  (cluster: Cluster): Workload =>
  (draw) => {
    const leaving = draw.below("leaving group", 2);
    const used = draw.chance("keeps shards", 0.5) ? [0, 1] : allShards;
    const placement = allShards.map((shard) => (used.includes(shard) ? 1 - leaving : leaving));
    return [
      ...clientScripts(draw, cluster, within(used), 8, 120),
      controllerScript([reconfigure(placement, firstMoveMs), retire(leaving, used)]),
    ];
  };

/** The usual workload with faults. It lasts about as long as `faultsMs`. */
export const usualWorkload = (cluster: Cluster): Workload => amidMoves(cluster, 14, 250);
export const faultsMs = 2_500;

/** A planned crash may end in a restart when the faults end. The servers in `stopsAtMs` stay down. */
export type Schedule = (cluster: Cluster, draw: Draw) => Variant & { readonly stopsAtMs?: ReadonlyMap<NodeId, number> };

/** Random crashes mostly end in a restart, so only this schedule fails a move that depends on one server. */
export const failovers: Schedule = ({ groups }, draw) => ({
  stopsAtMs: new Map(groups.map((servers) => [draw.pick("server", servers), draw.between("crash", 1, 1_200)])),
});

/**
 * One of two groups loses its majority for good, so its moves never end. The clients use a shard that stays at the other,
 * and may learn of configurations that this group can't begin.
 */
export const stalledMove: Schedule = (cluster, draw) => {
  const survivor = draw.below("surviving group", 2);
  const moves = Array.from({ length: draw.between("configurations", 1, 3) }, (_, at) =>
    reconfigure([0, 1, draw.below("owner", 2), draw.below("owner", 2)], at === 0 ? firstMoveMs : 100),
  );
  const down = cluster.groups[1 - survivor]!.slice(draw.below("servers left", 2));
  return {
    stopsAtMs: new Map(down.map((server) => [server, 1])),
    windowMs: firstMoveMs,
    workload: (own) => [...clientScripts(own, cluster, within([survivor]), 8, 250), controllerScript(moves)],
  };
};

/** Groups and clients must keep trying. */
export const longPartition: Schedule = (cluster) => ({
  plan: [partition(cluster.groups[0]!, cluster.groups[1]!, 1, longCutMs)],
  windowMs: longCutMs,
  workload: inTurn(cluster, [1, 0, 1, 0]),
});

/**
 * While two groups swap their shards, one server is cut off from its own group, but reaches the other. If it was the leader,
 * what it submits is lost. In most runs the moves wait until then, and their messages reach only this server.
 */
export const isolatedServer: Schedule = (cluster, draw) => {
  const group = draw.below("group", 2);
  const own = cluster.groups[group]!;
  const foreign = cluster.groups[1 - group]!;
  const server = draw.pick("server", own);
  const peers = own.filter((other) => other !== server);
  const cutAt = draw.chance("moves wait", 0.75) ? 2 * firstMoveMs : firstMoveMs;
  const healAt = cutAt + 1_100;
  return {
    plan: [
      partition([server], foreign, 1, cutAt),
      partition(peers, foreign, 1, healAt),
      partition([server], peers, cutAt, healAt),
    ],
    windowMs: healAt,
    workload: inTurn(cluster, [1, 0, 1, 0]),
  };
};

/** A put looks as if it could be repeated. Here that would erase what the other clients have appended meanwhile. */
const repeatedPut: Schedule = ({ groups, clients: [deaf, ...others] }) => ({
  plan: [oneWay(groups.flat(), [deaf!], firstMoveMs, 3 * firstMoveMs)],
  windowMs: 3 * firstMoveMs,
  workload: (own) => [
    ...withLastReads(
      [scriptOf(own, deaf!, puts, 8, 250), ...others.map((node) => scriptOf(own, node, appends, 12, 200))],
      puts,
    ),
    controllerScript([reconfigure([1, 1, 0, 1], 2 * firstMoveMs)]),
  ],
});

const deafClients: Schedule = ({ groups, clients }, draw) => ({
  plan: [400, 1_500].map((earliest) => {
    const at = earliest + draw.below("cut", 200);
    return oneWay(groups.flat(), [draw.pick("client", clients)], at, at + 800);
  }),
});

/** The calls of a client arrive but the replies don't. Its retries then go to the next owners of the shard. */
export const lostReplies: Schedule = (cluster, draw) =>
  (draw.chance("puts", 0.25) ? repeatedPut : deafClients)(cluster, draw);

/** Each client restarts twice, so that the calls of its incarnations meet. */
export const clientRestarts: Schedule = ({ clients }, draw) => ({
  plan: clients.flatMap((client) =>
    [800, 1_600].map((earliest) => {
      const at = earliest + draw.below("restart", 600);
      return crash(client, at, at + 10);
    }),
  ),
});

/** Twice, most or all servers of a group crash together. */
export const outages: Schedule = ({ groups }, draw) => ({
  plan: [400, 1_400].flatMap((earliest): readonly Fault[] => {
    const at = earliest + draw.below("crash", 500);
    const recoverAt = at + draw.pick("downtime", [10, 500]);
    const servers = draw.pick("group", groups).slice(draw.chance("one stays up", 0.3) ? 1 : 0);
    return servers.map((server) => crash(server, at, recoverAt));
  }),
});
