import { once } from "node:events";

const start = performance.now();
const keep = setTimeout(() => {}, 5000);
const signal = AbortSignal.any([new AbortController().signal, AbortSignal.timeout(10)]);
const [event] = await once(signal, "abort");
console.log(signal.reason.name, signal.reason.code, start < event.timeStamp && event.timeStamp <= performance.now());
try {
  AbortSignal.timeout(-1);
} catch (error) {
  console.log(error.code);
}
clearTimeout(keep);
