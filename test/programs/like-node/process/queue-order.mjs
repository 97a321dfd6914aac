// Without a top-level await, the order depends on the version of Node.
setImmediate(() => console.log("immediate"));
process.nextTick(() => console.log("tick"));
void Promise.resolve().then(() => console.log("in a module, microtasks come first"));
queueMicrotask(() => console.log("second microtask"));
console.log("main");
await null;
