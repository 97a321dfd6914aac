const timer = setInterval(() => undefined, 1_000);
process.once("SIGTERM", (name, number) => {
  console.log(name, number);
  process.kill(process.pid, 2);
});
process.on("SIGINT", (name) => {
  console.log(name);
  clearInterval(timer);
});
console.log(process.kill(process.pid), process.kill(process.pid, 0));
