import { type Output, type Program, programOf } from "../../../model/index.ts";
import type { Fault } from "../faults/fault.ts";
import { Traitors } from "../faults/traitors/traitors.ts";
import { knownTo } from "../scenario/scenario.ts";
import { drawClock } from "./node-clock.ts";
import { simulatedHost } from "./simulated-host.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { SimulatedSpace } from "./simulated-space.ts";
import { microseconds } from "./virtual-time.ts";
import type { World } from "./world.ts";

const spaceOf = (node: SimulatedNode): SimulatedSpace =>
  new SimulatedSpace({ image: () => node.disk.seen, filesBytes: () => node.files?.bytes ?? 0 });

/** The nodes of a run, not yet booted. */
export const createNodes = (
  world: World,
  emit: (node: SimulatedNode, output: Output) => void,
): readonly SimulatedNode[] => {
  const { setup, dials, choices, laws } = world.input;
  const programs = new Map<object, Program>();
  const knowsSpace =
    setup.faults?.lastingFullDisks !== undefined || setup.plan?.some(({ kind }) => kind === "disk-stays-full") === true;
  return setup.processes.map(({ name, stack }, id) => {
    const program = programs.get(stack) ?? programOf(stack, world.channels);
    programs.set(stack, program);
    const node: SimulatedNode = new SimulatedNode({
      id,
      name,
      program,
      host: simulatedHost(world, () => node),
      nodes: knownTo(setup.processes, id),
      clock: drawClock(id, choices, dials),
      laws,
      emit: (output) => emit(node, output),
    });
    if (knowsSpace) node.space = spaceOf(node);
    return node;
  });
};

/** Marks the Byzantine nodes of the plan. Returns null if neither a node nor the network is Byzantine. */
export const createTraitors = (world: World, plan: readonly Fault[]): Traitors | null => {
  const byzantine = plan.filter((fault) => fault.kind === "byzantine");
  if (byzantine.length === 0 && world.input.model.network !== "arbitrary") return null;
  return new Traitors(world, byzantine);
};

/** Schedules a node's late join and its departure, if it has them. Returns whether it boots at the start. */
export const scheduleLife = ({ agenda, input }: World, node: SimulatedNode): boolean => {
  const { startsAtMs = 0, leavesAtMs } = input.setup.processes[node.id]!;
  if (leavesAtMs !== undefined) agenda.push(leavesAtMs * microseconds, { kind: "leave", node: node.id });
  if (startsAtMs === 0) return true;
  node.up = false;
  node.awaitsFirstBoot = true;
  agenda.push(startsAtMs * microseconds, { kind: "recover", node: node.id });
  return false;
};
