import { assert } from "../assert.ts";
import type { Delay } from "../contract/module.ts";
import { hashText } from "../plain/plain.ts";
import type { Instance, TimerBox } from "./instance.ts";
import type { MachineContext } from "./machine-context.ts";

const timerKey = (args: readonly unknown[]): string =>
  args.map((arg) => `${typeof arg}:${JSON.stringify(arg)}`).join(",");

/** Maximum number of running timers per module. A replica has one for each watch, a client three for each lease. */
const timersMax = 400_000;
/**
 * Timers that aren't running are discarded when a module has this many timers, and again whenever their number has
 * doubled.
 */
const timersRemembered = 1_024;
/**
 * The size at which each table of timers is swept next. With a fixed size, a table full of running timers would be
 * swept for each new timer.
 */
const nextSweeps = new WeakMap<Instance["timers"], number>();

const forgetIdleTimers = ({ timers }: Instance): void => {
  if (timers.size < timersRemembered || timers.size < (nextSweeps.get(timers) ?? 0)) return;
  for (const [key, { armed, args }] of timers) if (!armed && args.length > 0) timers.delete(key);
  nextSweeps.set(timers, Math.min(timersMax, 2 * timers.size));
};

/** The box of a timer of this instance, created if absent. A host that rebuilds a node uses this to find the boxes. */
export const timerBox = (instance: Instance, name: string, args: readonly unknown[]): TimerBox => {
  const key = args.length === 0 ? name : `${name}(${timerKey(args)})`;
  let box = instance.timers.get(key);
  if (box === undefined) {
    forgetIdleTimers(instance);
    assert(instance.timers.size < timersMax, `${instance.module.name} has ${timersMax} timers running`);
    const path = `${instance.path}/${key}`;
    box = {
      instance,
      name,
      args,
      key: path,
      identity: hashText(17, path),
      due: 0,
      armed: false,
      generation: 0,
      comesUp: -1,
      order: 0,
      count: 0,
      event: 0,
    };
    instance.timers.set(key, box);
  }
  return box;
};

const refuseDelay = ({ module }: Instance, name: string, delay: Delay): never => {
  throw new Error(
    `${module.name} sets its timer ${name} to ${describeDelay(delay)}: a delay must be a finite number of milliseconds, or a range`,
  );
};

const describeDelay = (delay: Delay): string =>
  typeof delay === "number" ? String(delay) : `${delay.from} … ${delay.to}`;

/**
 * The arguments of a timer, at most five. They are separate parameters, so that a call without arguments allocates no
 * array.
 */
const trimArguments = (args: unknown[]): readonly unknown[] => {
  while (args[args.length - 1] === undefined) args.pop();
  return args;
};

export const makeTimers = (machine: MachineContext, instance: Instance): object => {
  const { host } = machine;
  return Object.fromEntries(
    Object.keys(instance.module.upon["timer"] ?? {}).map((name) => {
      // A timer without arguments has a single box for the lifetime of its instance.
      let only: TimerBox | null = null;
      const boxOf = (a: unknown, b: unknown, c: unknown, d: unknown, e: unknown): TimerBox => {
        if (a !== undefined || b !== undefined || c !== undefined || d !== undefined || e !== undefined)
          return timerBox(instance, name, trimArguments([a, b, c, d, e]));
        only ??= timerBox(instance, name, []);
        return only;
      };
      return [
        name,
        {
          set: (delay: Delay, a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown): void => {
            const milliseconds = typeof delay === "number" ? delay : delay.from + delay.to;
            // NaN would break the ordering of all pending timers.
            if (!Number.isFinite(milliseconds)) refuseDelay(instance, name, delay);
            host.arm(boxOf(a, b, c, d, e), delay);
          },
          cancel: (a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown): void =>
            host.disarm(boxOf(a, b, c, d, e)),
        },
      ];
    }),
  );
};
