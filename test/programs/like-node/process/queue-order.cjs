setImmediate(() => console.log("immediate"));
void Promise.resolve().then(() => {
  console.log("microtask");
  process.nextTick(() => console.log("tick of a microtask"));
});
process.nextTick((text) => console.log(text), "tick");
console.log("main");
