import { once } from "node:events";

const keep = setTimeout(() => {}, 5000);
const signal = AbortSignal.any([new AbortController().signal, AbortSignal.timeout(10)]);
const [event] = await once(signal, "abort");
console.log(signal.reason.name, signal.reason.code, Math.abs(event.timeStamp - performance.now()) < 100);
try {
  AbortSignal.timeout(-1);
} catch (error) {
  console.log(error.code);
}
clearTimeout(keep);
