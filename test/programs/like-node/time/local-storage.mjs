import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { randomBytes } from "node:crypto";
import { gzip } from "node:zlib";

const storage = new AsyncLocalStorage();
const ways = {
  setTimeout,
  setImmediate,
  queueMicrotask,
  tick: process.nextTick,
  random: (done) => randomBytes(1, done),
  gzip: (done) => gzip("a", done),
};
for (const [name, way] of Object.entries(ways))
  console.log(await new Promise((done) => storage.run(name, () => way(() => done(storage.getStore())))));
console.log(storage.run("bound", () => AsyncResource.bind(() => storage.getStore()))(), storage.getStore());
