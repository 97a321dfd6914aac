process.on("beforeExit", (code) => console.log("beforeExit", code));
process.on("exit", () => console.log("exit"));
console.log("waits");
await new Promise(() => undefined);
console.log("never");
