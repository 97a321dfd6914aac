process.on("uncaughtExceptionMonitor", (error, origin) => console.log("monitor", error.message, origin));
process.on("beforeExit", () => console.log("never"));
process.on("exit", (code) => console.log("exit", code));
process.exitCode = 9;
setTimeout(() => {
  throw new Error("boom");
}, 1);
setTimeout(() => console.log("never"), 50);
