import { type Instance, type NodeId, storyPath, type TimerBox } from "../../../model/index.ts";
import type { Fault } from "../faults/fault.ts";
import { messageOf } from "../network/simulated-network.ts";
import type { BlackBoxes, BoxEngine, BoxRun } from "./black-box.ts";
import type { OutputRouter } from "./output-router.ts";
import type { Machine } from "./simulated-node.ts";
import type { World } from "./world.ts";

const wakeTimer = (): TimerBox => ({
  instance: { path: "" } as Instance,
  name: "wake",
  args: [],
  key: "wake",
  identity: 0,
  due: 0,
  armed: false,
  generation: 0,
  comesUp: -1,
  order: 0,
  count: 0,
  event: 0,
});

const engineOf = (world: World, outputs: OutputRouter, inject: (fault: Fault) => void): BoxEngine => {
  const { agenda, nodes, recorder, reporter, input } = world;
  const timers = nodes.map(wakeTimer);
  return {
    choices: input.choices,
    isTracing: reporter.isTracing,
    delayUsMin: Math.floor(input.dials.delayMsMin * 1_000),
    nowUs: () => agenda.now,
    clockMs: (node, which) => nodes[node]!.clock.read(which, agenda.now),
    send: (from, to, body) => outputs.route(nodes[from]!, messageOf(from, to, { channel: 0, keys: null, body })),
    wakeAt(node, atUs) {
      const box = timers[node]!;
      if (box.armed && box.due === atUs) return;
      box.armed = atUs < Number.POSITIVE_INFINITY;
      if (box.armed) agenda.arm(atUs, atUs, node, 0, box);
    },
    suspend(node, untilUs) {
      nodes[node]!.pausedUntil = Math.max(nodes[node]!.pausedUntil, untilUs);
    },
    record(kind, node, text, data) {
      const id = recorder.event(kind, node, agenda.now, 0, "", text);
      if (reporter.isTracing)
        reporter.trace(kind, id, nodes[node]!, undefined, { path: storyPath, name: text, ...(data && { data }) });
      return id;
    },
    tell(kind, node, text, { cause, ...more } = {}) {
      const id = recorder.number();
      reporter.trace(kind, id, nodes[node]!, cause, { path: storyPath, name: text, ...more });
      return id;
    },
    observe: (event, node, name, args) => reporter.observe("indication", event, nodes[node]!, "", name, args),
    inject,
    strike: (fault) => recorder.strike(fault),
  };
};

const nothing = (): undefined => undefined;

const machineOf = (run: BoxRun, node: NodeId): Machine => ({
  boot: () => run.boot(node),
  deliver({ from, body }) {
    run.deliver(node, from, body);
    return true;
  },
  fire: () => run.wake(node),
  request: nothing,
  durable: nothing,
  settle: nothing,
  at: nothing,
  volatile: () => ({}),
  changed: nothing,
  disk: new Map(),
  instances: [],
});

export type StartBoxes = (engine: BoxEngine) => BoxRun;

/** Replaces the stacks of all nodes by black boxes. */
export const hostBoxes =
  (start: StartBoxes): BlackBoxes["host"] =>
  (world, outputs, inject) => {
    const run = start(engineOf(world, outputs, inject));
    for (const node of world.nodes) {
      node.replaceMachine(() => machineOf(run, node.id));
      node.pausesItself = true;
    }
    return run;
  };
