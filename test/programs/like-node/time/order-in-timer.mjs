setTimeout(() => {
  setTimeout(console.log, 0, "inner timeout");
  setImmediate(console.log, "immediate");
  void Promise.resolve("promise").then(console.log);
  process.nextTick(console.log, "tick");
}, 1);
