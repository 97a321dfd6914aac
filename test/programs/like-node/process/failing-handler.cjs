process.on("exit", (code) => console.log("exit", code));
process.on("uncaughtException", () => {
  console.log("handles");
  throw new Error("second");
});
throw new Error("first");
