process.on("uncaughtException", (error) => console.log("listener", error.message));
process.on("exit", (code) => {
  console.log("exit", code);
  throw new Error("in a listener of exit");
});
require("node:fs").readFile("missing", () => {
  throw new Error("in a callback of fs");
});
