process.on("exit", (code) => {
  console.log("exit", code, process.exitCode);
  setTimeout(() => console.log("no timer"));
});
process.nextTick(() => console.log("no tick"));
try {
  process.exit(300);
} finally {
  console.log("no finally");
}
