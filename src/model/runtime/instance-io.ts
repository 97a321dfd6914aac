import { AssertionError, assert } from "../assert.ts";
import type { ClockKind, Signed } from "../contract/module.ts";
import { freeze } from "../plain/plain.ts";
import type { Instance, User } from "./instance.ts";
import { makeDisk } from "./instance-disk.ts";
import { makeTimers } from "./instance-timers.ts";
import type { MachineContext } from "./machine-context.ts";
import type { Handler } from "./step-queue.ts";
import { thrownBy } from "./thrower.ts";

type Call = (a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown) => void;

/** Creates `instance.requests` (called by the layer above) and `instance.io` (used by the module's own handlers). */
export const makeIO = (
  machine: MachineContext,
  instance: Instance,
  ports: { readonly [port: string]: unknown },
  copiesInitial: boolean,
): void => {
  instance.requests =
    instance.module.passesOn === undefined
      ? makeRequests(machine, instance)
      : passRequests(instance.module.passesOn, ports);
  const { host, queue } = machine;
  const { path } = instance;
  const note = host.note;
  // The ports are added last. If an object literal starts with fields that differ between modules, V8 builds it field
  // by field, which is slower.
  const io: { [name: string]: unknown } = {
    up: makeIndications(machine, instance),
    self: instance.self,
    nodes: instance.nodes,
    incarnation: machine.incarnation,
    disk: makeDisk(machine, instance, copiesInitial),
    timers: makeTimers(machine, instance),
    whenDurable: makeNotices(machine, instance),
    early: (send: () => void): void => {
      const before = queue.early;
      queue.early = instance;
      send();
      queue.early = before;
    },
    clock: (which: ClockKind): number => host.clock(which),
    random: (name: string, below: number): number => {
      assert(
        Number.isSafeInteger(below) && below > 0,
        `${instance.module.name} draws ${name} below ${below}: the bound must be a whole number from 1`,
      );
      return host.random(path, name, below);
    },
    sign: (body: unknown): Signed<unknown> => host.sign(machine.freeze ? freeze(body) : body),
    verify: (signed: Signed<unknown>): boolean => host.verify(signed),
    mark: (name: string): void => {
      const { name: who, marks = [] } = instance.module;
      // Don't use `assert` here, or for requests and indications: building its message would cost more than the call.
      if (!marks.includes(name))
        throw new AssertionError(`${who} marks "${name}", which is not declared in its marks: ${marks.join(", ")}`);
      host.mark?.(who, name);
    },
    note:
      note === undefined ? () => undefined : (text: string, ...detail: readonly unknown[]) => note(path, text, detail),
  };
  for (const port of Object.keys(ports)) if (!Object.hasOwn(io, port)) io[port] = ports[port];
  instance.io = io;
};

type Calls = { readonly [name: string]: (...args: readonly unknown[]) => void };

/** The requests of a family that is offered as one port: the first argument is the member's key. */
const passRequests = (names: readonly string[], ports: { readonly [port: string]: unknown }): Instance["requests"] => {
  const each = ports["each"] as (key: unknown) => Calls;
  return Object.fromEntries(names.map((name) => [name, (key, ...args) => each(key)[name]!(...args)]));
};

const makeRequests = (machine: MachineContext, instance: Instance): Instance["requests"] => {
  const { queue, host, freeze: freezing } = machine;
  const { observe } = host;
  const batches = instance.module.settled !== undefined;
  const requests: { [name: string]: (...args: readonly unknown[]) => void } = {};
  for (const [name, handler] of Object.entries(instance.module.upon["request"] ?? {})) {
    const call: Call = (a, b, c, d) => {
      if (batches) machine.touched(instance);
      queue.push(handler as Handler, instance, queue.early, a, b, c, d);
    };
    requests[name] =
      observe === undefined && !freezing
        ? call
        : (...args) => {
            if (args.length > 4)
              throw new AssertionError(
                `${instance.module.name}: request ${name} has more than 4 arguments; use one object`,
              );
            if (freezing) freeze(args);
            observe?.("request", instance.path, name, args);
            call(...args);
          };
  }
  return requests;
};

const deliverTo = (
  machine: MachineContext,
  { instance: user, port, key }: User,
  name: string,
  args: readonly unknown[],
  from: Instance,
): void => {
  if (user.module.passesOn !== undefined) return (user.io as { readonly up: Calls }).up[name]!(key, ...args);
  const handler = user.module.upon[port]?.[name] as Handler | undefined;
  if (handler === undefined) {
    const text = `${from.module.name} indicates ${name}, but ${user.module.name} has no handler for it on its port ${port}`;
    throw thrownBy(new AssertionError(text), from.module, user.module);
  }
  machine.touched(user);
  if (key === null) machine.queue.push(handler, user, null, ...args);
  else machine.queue.push(handler, user, null, key, ...args);
};

/** One indication of an instance, by the fastest path that its users allow. */
const makeIndication = (machine: MachineContext, instance: Instance, name: string): Call => {
  const { queue, host, freeze: freezing } = machine;
  const { users, path } = instance;
  const general = (...args: readonly unknown[]): void => {
    if (args.length > 4)
      throw new AssertionError(`${instance.module.name}: indication ${name} has more than 4 arguments; use one object`);
    if (freezing) freeze(args);
    host.observe?.("indication", path, name, args);
    if (machine.joining !== null) deliverTo(machine, machine.joining, name, args, instance);
    else if (users.length === 0) machine.answer(name, args);
    // Iterate over a copy, because a user may join during the loop. Only the current users receive this indication.
    else for (const user of users.slice()) deliverTo(machine, user, name, args, instance);
  };
  const [user] = users;
  if (instance.shared || host.observe !== undefined || freezing || user === undefined) return general;
  const handler = user.instance.module.upon[user.port]?.[name] as Handler | undefined;
  if (handler === undefined) return general;
  const { instance: above, key } = user;
  const batches = above.module.settled !== undefined;
  if (key !== null)
    return (a, b, c, d) => {
      if (batches) machine.touched(above);
      queue.push(handler, above, null, key, a, b, c, d);
    };
  return (a, b, c, d) => {
    if (batches) machine.touched(above);
    queue.push(handler, above, null, a, b, c, d);
  };
};

/** Links the indications object to its instance, hidden from the module. */
const origin: unique symbol = Symbol("origin");

interface Indications {
  readonly [origin]: { readonly machine: MachineContext; readonly instance: Instance };
}

/**
 * Creates an indication on first use. All instances share this proxy: with separate prototypes, each instance would
 * have its own hidden class, which defeats inline caches and keeps the node alive until a full collection.
 */
const madeAtFirstUse: object = new Proxy(
  {},
  {
    get: (_target, name, made: Indications) => {
      if (typeof name !== "string") return undefined;
      const { machine, instance } = made[origin];
      const call = makeIndication(machine, instance, name);
      Object.defineProperty(made, name, { value: call, enumerable: true });
      return call;
    },
  },
);

/**
 * Indications by name, each created on first use, because only the layer above knows the names, and it is built later.
 * After that it is a plain property: the proxy sits behind it in the prototype chain.
 */
const makeIndications = (machine: MachineContext, instance: Instance): object =>
  Object.defineProperty(Object.create(madeAtFirstUse) as object, origin, { value: { machine, instance } });

const makeNotices = (machine: MachineContext, instance: Instance): object =>
  Object.fromEntries(
    Object.keys(instance.module.upon["durable"] ?? {}).map((name) => [
      name,
      (...args: readonly unknown[]) => machine.notify(instance, name, args),
    ]),
  );
