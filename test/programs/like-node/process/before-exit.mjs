let rounds = 0;
process.on("beforeExit", (code) => {
  console.log("beforeExit", code, rounds);
  if (rounds++ === 0) setTimeout(() => console.log("timer"), 1);
  else if (rounds === 2) setImmediate(() => console.log("immediate"));
  else void Promise.resolve().then(() => console.log("a microtask is no new work"));
});
process.on("exit", () => console.log("exit"));
setInterval(() => console.log("never"), 60_000).unref();
