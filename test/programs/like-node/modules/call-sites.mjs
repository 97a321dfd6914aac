import { basename } from "node:path";

const usual = Error.prepareStackTrace;
Error.prepareStackTrace = (_, sites) => sites;
const [site] = new Error().stack;
Error.prepareStackTrace = usual;
console.log(basename(site.getFileName()), site.getLineNumber());
const holder = {};
Error.captureStackTrace(holder);
console.log(holder.stack.match(/[\w-]+\.mjs:\d+/)[0]);
Error.prepareStackTrace = (_, sites) => sites.length;
setTimeout(() => console.log(new Error().stack <= 10));
