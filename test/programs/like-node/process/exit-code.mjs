process.on("exit", (code) => console.log("exit", code));
process.exitCode = 3;
setTimeout(() => console.log("the timer kept it alive"), 10);
