process.removeAllListeners("warning");
process.on("warning", ({ name, message, code, detail }) => console.log(name, message, code, detail));
process.emitWarning("plain");
process.emitWarning("typed", "CustomWarning", "W1");
process.emitWarning("detailed", { code: "W2", detail: "more" });
console.log("warnings come later");
