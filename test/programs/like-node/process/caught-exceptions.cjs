process.on("uncaughtException", (error, origin) => console.log(error, origin));
const throwing = (value) => () => {
  throw value;
};
setTimeout(() => {
  process.nextTick(throwing("tick"));
  process.nextTick(() => console.log("the next tick runs"));
  setTimeout(() => {
    queueMicrotask(throwing("microtask"));
    setImmediate(throwing("immediate"));
  }, 20);
}, 5);
throw "main";
