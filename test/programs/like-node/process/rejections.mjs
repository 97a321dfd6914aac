process.on("unhandledRejection", (reason, promise) => console.log("unhandled", reason, promise === late));
process.on("rejectionHandled", (promise) => console.log("handled", promise === late));
const late = Promise.reject("late");
const soon = Promise.reject("soon");
queueMicrotask(() => soon.catch(() => console.log("caught in time")));
setTimeout(() => late.catch(() => console.log("caught late")), 5);
