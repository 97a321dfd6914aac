process.on("uncaughtException", (error, origin) => console.log(error.message, origin));
const fail = (message) => {
  throw new Error(message);
};
setImmediate(() => {
  setTimeout(fail, 1, "timeout");
  setTimeout(console.log, 2, "goes on");
  fail("immediate");
});
process.nextTick(fail, "tick");
