import { setTimeout as sleep } from "node:timers/promises";

const mark = performance.mark("start", { detail: { id: 1 } });
await sleep(20);
performance.mark("end");
const { name, entryType, duration, startTime } = performance.measure("work", "start", "end");
console.log(name, entryType, duration >= 18, startTime === mark.startTime, mark.detail);
console.log(performance.measure("so far", "start").duration >= duration);
performance.clearMarks("start");
console.log(
  performance.getEntriesByType("mark").map((entry) => entry.name),
  performance.getEntriesByName("work").length,
);
