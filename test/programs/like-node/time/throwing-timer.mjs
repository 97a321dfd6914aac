process.on("uncaughtException", (error, origin) => console.log(error.message, origin));
const fail = (message) => {
  throw new Error(message);
};
setImmediate(fail, "immediate");
setTimeout(fail, 30, "timeout");
setTimeout(console.log, 60, "goes on");
process.nextTick(fail, "tick");
