process.on("uncaughtException", (error, origin) => console.log(error.message, origin));
process.on("exit", (code) => console.log("exit", code));
setTimeout(() => console.log("goes on"), 20);
await null;
throw new Error("at the top level");
