import { current, outside, perProcess, running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { type NodeFunction, patch } from "./patch.ts";

/** Diagnostics channels are shared, so a subscriber would get the messages of other processes, and outlive its own. */
export const simulateChannels = (): void => {
  const channels = builtin<typeof import("node:diagnostics_channel")>("diagnostics_channel");
  const wrappers = perProcess(() => new Map<unknown, NodeFunction>());
  const probe = channels.channel(Symbol());
  const idle: object = Object.getPrototypeOf(probe);
  probe.subscribe(() => undefined);
  const active: object = Object.getPrototypeOf(probe);
  const unsubscribe = patch(active, "unsubscribe", function (subscriber) {
    return unsubscribe.call(this, wrappers().get(subscriber));
  });
  for (const prototype of [idle, active]) {
    const subscribe = patch(prototype, "subscribe", function (subscriber) {
      const owner = running();
      const wrapper =
        wrappers().get(subscriber) ?? ((...args) => (current.process === owner ? subscriber(...args) : undefined));
      wrappers().set(subscriber, wrapper);
      owner.onDispose(() => this.unsubscribe(wrapper));
      outside(() => subscribe.call(this, wrapper));
    });
    const bindStore = patch(prototype, "bindStore", function (store, transform) {
      const owner = running();
      owner.onDispose(() => this.unbindStore(store));
      const own = (data: unknown): unknown => (current.process === owner && transform ? transform(data) : data);
      outside(() => bindStore.call(this, store, own));
    });
  }
};
