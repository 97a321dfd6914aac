import { setTimeout as sleep } from "node:timers/promises";

const read = () => [
  Date.now(),
  Date.parse(new Date().toISOString()),
  performance.now(),
  Number(process.hrtime.bigint()) / 1e6,
  process.uptime() * 1000,
];
const [before, start] = [read(), process.hrtime()];
await sleep(50);
console.log(read().map((now, at) => now - before[at] >= 48 && now - before[at] < 5000));
console.log(process.hrtime(start)[1] >= 48e6, Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 600);
