// Random delays almost never keep a write at a minority of five for as long as two reads take. In these runs the
// processes take turns, and each reaches only one majority. The network holds all other messages until the end.
import type { NodeId } from "../../../../model/index.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";
import { noRandomFaults, type Variant } from "../../exercise.setup.ts";
import { minorityOf, unguessable } from "../../exercise-workloads.setup.ts";
import { partition } from "../../timed-example.setup.ts";
import { readCall, writeCall } from "../register-workload.setup.ts";

/** The longer turns are for hand-ins that send in batches. */
const turnsMs = [60, 60, 60, 240, 1_000];

const shuffled = (nodes: readonly NodeId[], draw: Draw): readonly NodeId[] => {
  const rest = [...nodes];
  return nodes.map(() => rest.splice(draw.below("order", rest.length), 1)[0]!);
};

/** Separates `client` and its `quorum` from the others. The members of the quorum don't reach each other either. */
const onlyTo = (client: NodeId, quorum: readonly NodeId[], nodes: readonly NodeId[], at: number, until: number) => {
  const group = [client, ...quorum];
  const others = nodes.filter((node) => !group.includes(node));
  const within = quorum.slice(1).map((node, before) => partition(quorum.slice(0, before + 1), [node], at, until));
  return [partition(group, others, at, until), ...within];
};

/** The first process writes, and is cut off in the middle. Another may then write too, and two more read. */
export const stalledWrite = (processes: number, draw: Draw): Variant => {
  const nodes = Array.from({ length: processes }, (_, node) => node);
  const turnMs = draw.pick("turn", turnsMs);
  const writes = draw.pick("writes", [1, 2]);
  const clients = shuffled(nodes, draw).slice(0, writes + 2);
  const stalled = clients[0]!;
  const firstReader = clients[writes]!;
  // Most runs are aimed: only the first read reaches the stalled writer, and the other clients avoid both.
  const isAimed = draw.chance("aimed", 0.75);
  const rankOf = (client: NodeId, node: NodeId): number => {
    if (!isAimed || (node !== stalled && node !== firstReader)) return 0;
    return client === firstReader ? -1 : 1;
  };
  const plan = clients.flatMap((client, turn) => {
    const others = shuffled(nodes, draw).filter((node) => node !== client);
    const preferred = others.toSorted((a, b) => rankOf(client, a) - rankOf(client, b));
    const quorum = preferred.slice(0, processes - minorityOf(processes) - 1);
    const at = turn * turnMs;
    const until = (turn + 1) * turnMs;
    if (turn > 0) return onlyTo(client, quorum, nodes, at, until);
    const cutAt = 1 + draw.below("cut", turnMs / 2);
    return [...onlyTo(client, quorum, nodes, at, cutAt), ...onlyTo(client, [], nodes, cutAt, until)];
  });
  return {
    plan,
    windowMs: clients.length * turnMs,
    faults: noRandomFaults,
    workload: (own) =>
      clients.map((node, turn) => {
        const atMs = turn * turnMs;
        if (turn < writes) return { node, calls: [writeCall(unguessable(`v${node}`, own, "faults"), atMs)] };
        // A read begins before or after the messages that were held for its process.
        return { node, calls: [readCall(atMs + own.pick("wait", [0, turnMs / 4]))] };
      }),
  };
};
