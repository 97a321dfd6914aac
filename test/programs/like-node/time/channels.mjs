import { AsyncLocalStorage } from "node:async_hooks";
import channels from "node:diagnostics_channel";

const channel = channels.channel("orders");
console.log(channel.hasSubscribers);
channel.subscribe(console.log);
channel.publish({ id: 1 });
console.log(channel.unsubscribe(console.log), channel.hasSubscribers);
const [tracing, storage] = [channels.tracingChannel("work"), new AsyncLocalStorage()];
console.log(tracing.start.hasSubscribers);
tracing.start.bindStore(storage, ({ id }) => id);
tracing.subscribe({ asyncEnd: ({ result }) => console.log("result", result) });
await tracing.tracePromise(async () => storage.getStore(), { id: 7 });
