process.on("exit", () => console.log("never"));
setTimeout(() => console.log("never"), 5_000);
process.kill(process.pid, "SIGWINCH");
process.once("SIGHUP", () => {
  console.log("cleans up, and raises it again");
  process.kill(process.pid, "SIGHUP");
});
process.kill(process.pid, "SIGHUP");
