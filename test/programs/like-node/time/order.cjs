setImmediate(() => {
  console.log("immediate 1");
  process.nextTick(console.log, "tick of immediate 1");
});
setImmediate(console.log, "immediate 2");
void Promise.resolve().then(() => process.nextTick(console.log, "tick of promise"));
queueMicrotask(() => console.log("microtask"));
process.nextTick(console.log, "tick");
